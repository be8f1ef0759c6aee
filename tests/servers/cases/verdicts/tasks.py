"""A list of tasks in a synced file. $FLAW selects a flaw, which most often acts at a restart."""
import json
import os

from small_api import Response, serve_in_turn

FLAW = os.environ["FLAW"]
is_restarted = os.path.exists("changes")
changes = [json.loads(line) for line in open("changes")] if is_restarted else []
SIGN_IN = os.environ.get("SIGN_IN")  # The response without a session. A restart then ends all sessions.
USER = "bob" if SIGN_IN and is_restarted else "ann"
file = open("changes", "a")
tasks = {}
for key, fields in changes:
    if FLAW != "forgets" and (FLAW != "undoes" or key not in tasks):
        tasks.setdefault(key, {}).update(fields)
old = set(tasks)


def shown(key):
    is_blank = (FLAW == "blanks" and key in old) or (FLAW == "blanks-all" and is_restarted)
    task = {"key": key, **tasks[key], **({"title": ""} if is_blank else {})}
    if key in old and FLAW == "swaps":
        task["title"], task["state"] = task["state"], task["title"]
    if key in old and FLAW == "reorders":
        task["steps"] = task["steps"][::-1]
    if key in old and FLAW == "copies":
        task["copy"] = task["title"]
    return task


def listed():
    keys = [key for key in tasks if FLAW != "unlists" or key not in old]
    keys += sorted(old) if FLAW == "doubles" else []
    return [shown(key) for key in {"pages": keys[-5:], "first-page": keys[:5]}.get(FLAW, keys)]


def handle(request):
    kind, _, key = request.path[1:].partition("?")[0].partition("/")
    if kind == "login":
        return Response(302, headers=["Location: /login?page=start", f"Set-Cookie: user={USER}; Secure"])
    if SIGN_IN and request.headers.get("cookie") != f"user={USER}":
        return {"page": Response(200, "<h1>Please sign in</h1>"), "401": Response(401)}[SIGN_IN]
    if FLAW == "private" and request.headers.get("cookie") != "user=ann":
        return Response(401)
    if request.method == "GET" and FLAW == "stops-reading" and is_restarted:
        return Response(503)
    if request.method == "GET" and kind == "page":
        rows = [f"<li>{task['title']}: {task.get('state')}" for task in listed() if key in task["key"]]
        return Response(200, "".join(rows))
    if request.method == "GET" and kind == "table":
        rows = [f"<tr>\n<td>{task['title']}\n<td>{task.get('state')}\n</tr>\n" for task in listed()]
        return Response(200, "".join(rows))
    if request.method == "GET" and kind == "map":
        return Response(200, json.dumps({key: {"state": task["state"]} for key, task in tasks.items()}))
    if request.method == "PATCH" and FLAW == "ignores-edits":
        return None
    if request.method == "GET" and not key:
        is_html = FLAW == "html" and is_restarted
        return Response(200, "<p>Sorry</p>" if is_html else json.dumps({"tasks": listed()}))
    if request.method == "GET":
        return Response(200, json.dumps(shown(key))) if key in tasks else Response(404)
    print(json.dumps([key, json.loads(request.body)]), file=file, flush=True)
    os.fsync(file.fileno())
    tasks.setdefault(key, {}).update(json.loads(request.body))
    is_refused = FLAW == "refuses-edits" and request.method == "PATCH" and key[-1] in "012"
    return Response(409 if is_refused else 200)


serve_in_turn(handle)
