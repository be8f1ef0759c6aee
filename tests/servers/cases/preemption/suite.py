"""Tests that need a late thread, or time that passes: suite.py [CLASS]."""
import os
import threading
import time
import unittest


def delay_of(call):
    start = time.monotonic()
    call()
    return time.monotonic() - start


class Deadlines(unittest.TestCase):
    def test_long(self):
        self.assertLess(delay_of(os.getppid), 0.01)

    def test_short(self):
        self.assertLess(delay_of(os.getpgrp), 0.0002)


class Counter(unittest.TestCase):
    def test_counts(self):
        counts = [0]

        def successor(n):
            return n + 1

        def work():
            for _ in range(50_000):
                counts[0] = successor(counts[0])

        threads = [threading.Thread(target=work) for _ in "ab"]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(counts[0], 100_000, "lost updates")


class Computing(unittest.TestCase):
    def test_dates_differ(self):
        for _ in range(100):
            self.assertLess(time.time(), time.time())

    def test_much_memory_takes_time(self):
        self.assertGreater(delay_of(lambda: bytes(50_000_000)), 0.005)


unittest.main()
