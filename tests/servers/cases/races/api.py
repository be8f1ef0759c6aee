"""An API with a thread for each request. $HANDLER names the function that handles them."""
import os
import threading
import time

from small_api import call, serve_in_threads

orders, locks = [], [threading.Lock(), threading.Lock()]


def pay_or_abort_if_overtaken():
    before = len(orders)
    call("payments", "POST /fees")
    if len(orders) != before:
        os.abort()


def background_job():
    while handler is races_with_a_job:
        time.sleep(0.7)
        pay_or_abort_if_overtaken()


def forwards(request):
    call("payments", "POST " + request.path)


def races_with_itself(request):
    pay_or_abort_if_overtaken()
    orders.append(request)


def races_with_a_job(request):
    orders.append(request)


def locks_in_either_order(request):
    outer, inner = locks if int(request.path[-1]) % 2 else reversed(locks)
    with outer:
        len(orders)  # The interpreter can switch threads at a call.
        with inner:
            pass


def waits_for_a_pool(request):
    pool.submit(time.sleep, 0.01).result()


def signals_with_a_lock(request):
    gate = threading.Lock()
    gate.acquire()
    waiter = threading.Thread(target=gate.acquire)
    waiter.start()
    threading.Timer(1.5, gate.release).start()
    waiter.join()


handler = globals()[os.environ["HANDLER"]]
if handler is waits_for_a_pool:
    import concurrent.futures
    pool = concurrent.futures.ThreadPoolExecutor(3)
serve_in_threads(handler, background_job)
