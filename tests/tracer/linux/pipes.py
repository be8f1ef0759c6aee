"""Named pipes, and calls that move bytes between pipes."""
import ctypes
import fcntl
import os
import signal
import subprocess
import time

from probe import (MOMENT, attempt, buffer, caught, host_needs, in_child, in_thread, libc, longs, probe, soon,
                   variants)

NONBLOCK = 2


@variants(probe, reader=(os.O_RDONLY, os.O_WRONLY),
          writer=(os.O_WRONLY | os.O_CREAT | os.O_TRUNC, os.O_RDONLY),
          reader_for_both=(os.O_RDONLY, os.O_RDWR), writer_for_both=(os.O_WRONLY, os.O_RDWR),
          writer_for_nonblocking=(os.O_WRONLY, os.O_RDONLY | os.O_NONBLOCK))
def open_waits(modes):
    os.mkfifo("pipe")
    opened = []
    threads = [in_thread(lambda: opened.append(os.open("pipe", modes[0]))) for _ in range(2)]
    time.sleep(MOMENT)
    yield list(opened)
    other = os.open("pipe", modes[1])
    for thread in threads:
        thread.join()
    reader, writer = (opened[0], other) if modes[0] == os.O_RDONLY else (other, opened[0])
    yield os.write(writer, b"abc"), os.read(reader, 9), os.get_blocking(opened[0]), opened[0] != opened[1]


@probe
def a_waiting_reader_counts_as_an_end():
    def write_and_leave():
        while (writer := attempt(os.open, "link", os.O_WRONLY | os.O_NONBLOCK)) == "ENXIO":
            time.sleep(0.002)
        os.write(writer, b"abc")
        os.unlink("pipe")

    os.mkfifo("pipe")
    os.symlink("pipe", "link")
    caught(signal.SIGCHLD)
    in_child(write_and_leave)
    reader = libc("open", b"pipe", os.O_RDONLY)
    yield os.read(reader, 9), os.read(reader, 9)


@probe
def unread_bytes_are_not_a_writer():
    os.mkfifo("pipe")
    os.open("pipe", os.O_RDONLY | os.O_NONBLOCK)
    writer, log = os.open("pipe", os.O_WRONLY), []
    yield os.write(writer, b"abc"), os.read(os.open("pipe", os.O_RDONLY), 1), os.close(writer)
    soon(lambda: (log.append("writer"), os.open("pipe", os.O_RDWR)))
    yield os.read(os.open("pipe", os.O_RDONLY), 9), log


@probe
def an_interrupted_open_leaves_no_end():
    os.mkfifo("pipe")
    caught(signal.SIGALRM)
    signal.setitimer(signal.ITIMER_REAL, 0.02, 0.02)
    yield libc("open", b"pipe", os.O_RDONLY), attempt(os.open, "pipe", os.O_WRONLY | os.O_NONBLOCK)
    yield libc("open", b"pipe", os.O_WRONLY), os.read(os.open("pipe", os.O_RDONLY | os.O_NONBLOCK), 1)
    os.mkfifo("other")
    signal.siginterrupt(signal.SIGALRM, False)
    in_thread(lambda: (time.sleep(0.07), os.open("other", os.O_WRONLY)))
    yield isinstance(libc("open", b"other", os.O_RDONLY), int)


@probe
def opens_that_fail_do_not_wait():
    os.mkfifo("pipe", 0o400)
    os.symlink("pipe", "link")
    yield attempt(os.open, "pipe", os.O_CREAT | os.O_EXCL), attempt(os.open, "pipe", os.O_DIRECTORY)
    yield attempt(os.open, "link", os.O_NOFOLLOW), os.open("pipe", os.O_PATH) > 0
    yield attempt(os.open, "pipe/", os.O_RDONLY)
    host_needs(os.getuid() != 0, "a user other than root")
    yield attempt(os.open, "pipe", os.O_WRONLY)


@probe
def in_a_shell_script():
    script = """mkfifo a b; tr a-z A-Z <a >b & echo one >a & read word <b; echo $word
                wait; seq 30000 >a & wc -l <a"""
    yield subprocess.run(["/bin/sh", "-c", script], stdout=subprocess.PIPE).stdout


@probe
def tee():
    (source, feed), (copy, target) = os.pipe(), os.pipe()
    yield libc("tee", source, target, 9, NONBLOCK), libc("tee", source, feed, 9, 0)
    yield libc("tee", feed, copy, 9, 0)
    soon(os.write, feed, b"abc")
    yield libc("tee", source, target, 2, 0), os.read(copy, 9)
    os.write(target, bytes(fcntl.fcntl(target, fcntl.F_SETPIPE_SZ, 4096)))
    soon(os.read, copy, 4096)
    yield libc("tee", source, target, 9, 0), os.read(copy, 9), os.read(source, 9)
    yield os.close(feed), libc("tee", source, target, 9, 0)


@probe
def vmsplice():
    (reader, writer), memory = os.pipe(), buffer(b"abcdef")
    pieces = longs(ctypes.addressof(memory), 2)
    yield libc("vmsplice", writer, pieces, 1, 0), os.read(reader, 9)
    yield libc("vmsplice", reader, pieces, 1, NONBLOCK)
    soon(os.write, writer, b"xy")
    yield libc("vmsplice", reader, pieces, 1, 0), memory.value
    os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 4096)))
    yield libc("vmsplice", writer, pieces, 1, NONBLOCK)
    soon(os.read, reader, 4096)
    yield libc("vmsplice", writer, pieces, 1, 0), os.read(reader, 9)
