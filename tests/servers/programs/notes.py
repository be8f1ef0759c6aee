"""A web application with a sign-up, sessions in memory, CSRF tokens and forms. $FLAW selects a flaw."""
import json
import os
import urllib.parse

from small_api import Response, serve_in_turn

FLAW = os.environ["FLAW"]
sessions = {}
notes = open("notes").read().split() if os.path.exists("notes") and FLAW != "forgets" else []
blank = set(notes) if FLAW == "blanks" else set()
log = open("notes", "a")


def redirect(path):
    return Response(303, headers=[f"Location: {path}"])


def get(request):
    kind, _, key = request.path[1:].partition("/")
    session = sessions.get(request.headers.get("cookie"), {})
    session["uses"] = session.get("uses", 0) + 1
    if FLAW == "expires" and session["uses"] > 9:
        session.clear()
    if kind == "login":
        cookie, token = "sid=" + os.urandom(8).hex(), os.urandom(8).hex() + "+/="
        sessions[cookie] = {"csrf": token}
        form = f'<form><input type="hidden" name="csrf" value="{token}"></form>'
        return Response(200, form, [f"Set-Cookie: {cookie}"])
    if "user" not in session:
        return redirect("/login")
    if kind == "slow":
        return Response(504 if key[-1] in "01" else 200)
    if kind == "search":
        return Response(200, json.dumps({"query": key, "hits": [note for note in notes if note == key]}))
    if kind == "texts" and key in notes:
        return Response(200, "" if key in blank else key)
    if kind == "notes" and not key:
        return Response(200, json.dumps([{"text": note} for note in notes]))
    if kind == "notes" and int(key) <= len(notes):
        return Response(200, notes[int(key) - 1])
    return Response(404)


def delete(request):
    text = request.path.removeprefix("/texts/")
    is_rare = text[-1] in "01"
    if FLAW != "keeps" and text in notes and not (is_rare and FLAW in ("locks", "keeps-some")):
        notes.remove(text)
    return Response(409 if is_rare and FLAW.startswith("locks") else 204)


def post(request):
    form = dict(urllib.parse.parse_qsl(request.body))
    session = sessions.get(request.headers.get("cookie"), {"csrf": ""})
    if request.path == "/signup":
        os.mkdir(form["user"])
        return Response(201)
    if form.get("csrf") != session.get("csrf"):
        return redirect("/login")
    if request.path == "/login" and os.path.isdir(form["user"]):
        session["user"] = form["user"]
        return redirect("/notes")
    is_refused = FLAW.startswith("refuses") and form["text"][-1] in "012"
    is_dropped = FLAW == "drops" and form["text"][-1] in "01"
    if not (is_refused or is_dropped) or FLAW == "refuses-late":
        notes.append(form["text"])
        print(form["text"], file=log, flush=True)
    return Response(402) if is_refused else redirect(f"/notes/{len(notes)}")


serve_in_turn(lambda request: {"GET": get, "DELETE": delete, "POST": post}[request.method](request))
