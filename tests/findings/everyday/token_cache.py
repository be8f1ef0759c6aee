import sys
import time

from web import FIXED, call, serve


def provider(method, what, token=None):  # a token is its time of expiry
    if what == "token":
        return 200, str(int(time.time()) + 3600)
    return (200, "ok") if int(token) > time.time() else (401, "expired")


def api(method, what, order, cached=[]):
    if not cached:
        status, text = call("provider", "POST", "/token")
        if status != 200:
            return 503, text
        cached.append(text)
    status, text = call("provider", "GET", "/profile/" + cached[0])
    if status == 401 and FIXED:
        cached.clear()
    return (200, text) if status == 200 else (502, text)


serve(globals()[sys.argv[1]])
