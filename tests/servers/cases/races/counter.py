"""Counters with the routes /add/KEY and /get/KEY. $ADD names the function that adds; it may return a status.

The responses also have a time, a random value and one that cycles, none of which is an anomaly.
"""
import collections
import os
import threading
import time

from small_api import Response, call, serve_in_threads

counts, totals, lock = collections.Counter(), collections.Counter(), threading.Lock()


def pay():
    call("payments", "POST /fees")


def read_and_pay(key):
    old = counts[key]
    pay()
    return old


def loses_updates(key):
    counts[key] = read_and_pay(key) + 1


def loses_every_other_race(key):
    old = read_and_pay(key)
    totals["races"] += counts[key] != old
    counts[key] = (old if totals["races"] % 2 else counts[key]) + 1


def calls_a_longer_route_first(key):
    call("payments", "POST /fees/1")
    loses_updates(key)


def locks(key):
    with lock:
        loses_updates(key)


def refuses_conflicts(key):
    if read_and_pay(key) != counts[key]:
        return 409
    counts[key] += 1


def refuses_but_adds(key):
    has_conflict = read_and_pay(key) != counts[key]
    counts[key] += 1
    return 409 if has_conflict else 200


def varies_one_status(key):
    pay()
    return 200 + totals["requests"] % 4 if "odd" in key else 200


def counts_pages(key):
    pay()
    totals["items"] += 1
    counts[key] = totals["items"] // int(os.environ["PAGE"])


def handle(request):
    _, verb, key = request.path.split("/")
    totals["requests"] += 1
    status = globals()[os.environ["ADD"]](key) if verb == "add" else None
    values = counts[key], time.time(), os.urandom(4).hex(), totals["requests"] % 9
    return Response(status or 200, '{"n": %d, "at": %d, "id": "%s", "turn": "t%d"}' % values)


serve_in_threads(handle)
