"""An API. $HANDLER names the function that handles its requests, and $JOB one that runs beside them."""
import itertools
import os
import time

from small_api import Response, call, serve_in_threads

BEGAN = time.monotonic()
seen, is_restart = {}, False


def nothing(request=None):
    pass


def is_first(request):
    return seen.setdefault(request.path, request) is request


# Handlers

def prints_the_clocks(request):
    print(time.strftime("%F %H"), (time.monotonic() - BEGAN) // 3600)


def aborts_in_the_repeated_hour(request):
    if time.strftime("%m-%d %H:%M %Z") == "11-03 01:00 EST":
        os.abort()


def refuses_most_after_a_restart(request):
    seen[request.path] = request
    return Response(409 if is_restart and len(seen) % 3 else 200)


def remembers_too_late(request):
    if request.path not in seen:
        time.sleep(0.1)
        call("payments", "POST " + request.path)
        seen[request.path] = request


def forgets_too_soon(request):
    if is_first(request):
        call("payments", "POST " + request.path)
        time.sleep(0.3)
        del seen[request.path]


def refuses_a_copy(request):
    return Response(200 if is_first(request) else 409)


def fails_at_a_copy(request):
    return Response(200 if is_first(request) else 500)


# Jobs

def sleeps_for_hours():
    time.sleep(7000)
    print("woke")


def ticks_with_a_fixed_delay():
    while True:
        time.sleep(10)
        print("tick")


def ticks_at_a_fixed_rate():
    for due in itertools.count(BEGAN + 10, 10):
        time.sleep(max(due - time.monotonic(), 0))
        print("tick")


def polls_every_half_minute():
    while True:
        time.sleep(0.1)
        try:
            call("payments", "GET /rates")
        except OSError:
            pass
        time.sleep(30)


def detects_a_restart():
    global is_restart
    is_restart = os.path.exists("booted")
    os.makedirs("booted", exist_ok=True)


def needs_the_database():
    if call("db", "GET /") != 200:
        os._exit(1)


handler, job = (globals()[os.environ.get(name, "nothing")] for name in ("HANDLER", "JOB"))
serve_in_threads(handler, job)
