"""A web application with a sign-up, sessions in memory, CSRF tokens and forms. Its argument is a flaw."""
import http.server
import json
import os
import sys
import urllib.parse

FLAW = sys.argv[1]
sessions = {}
is_restart = os.path.exists("notes")
notes = open("notes").read().split() if is_restart and FLAW != "forgets" else []
log = open("notes", "a")
if FLAW == "blanks":
    blank = set(notes)


class Handler(http.server.BaseHTTPRequestHandler):
    def reply(self, status, body="", **headers):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self):
        kind, _, key = self.path[1:].partition("/")
        session = sessions.get(self.headers["Cookie"], {})
        session["uses"] = session.get("uses", 0) + 1
        if FLAW == "expires" and session["uses"] > 9:
            session.clear()
        if kind == "login":
            cookie, token = "sid=" + os.urandom(8).hex(), os.urandom(8).hex() + "+/="
            sessions[cookie] = {"csrf": token}
            self.reply(200, f'<form><input type="hidden" name="csrf" value="{token}"></form>', Set_Cookie=cookie)
        elif "user" not in session:
            self.reply(303, Location="/login")
        elif kind == "slow":
            self.reply(504 if key[-1] in "01" else 200)
        elif kind == "search":
            self.reply(200, json.dumps({"query": key, "hits": [n for n in notes if n == key]}))
        elif kind == "texts" and key in notes:
            self.reply(200, "" if FLAW == "blanks" and key in blank else key)
        elif kind == "notes" and not key:
            self.reply(200, json.dumps([{"text": note} for note in notes]))
        elif kind == "notes" and int(key) <= len(notes):
            self.reply(200, notes[int(key) - 1])
        else:
            self.reply(404)

    def do_DELETE(self):
        is_rare = self.path[-1] in "01"
        if FLAW != "keeps" and self.path[7:] in notes and not (is_rare and FLAW in ("locks", "keeps-some")):
            notes.remove(self.path[7:])
        self.reply(409 if is_rare and FLAW.startswith("locks") else 204)

    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        session = sessions.get(self.headers["Cookie"], {"csrf": ""})
        if self.path == "/signup":
            os.mkdir(form["user"])
            self.reply(201)
        elif form.get("csrf") != session.get("csrf"):
            self.reply(303, Location="/login")
        elif self.path == "/login" and os.path.isdir(form["user"]):
            session["user"] = form["user"]
            self.reply(303, Location="/notes")
        else:
            is_refused = FLAW.startswith("refuses") and form["text"][-1] in "012"
            is_dropped = FLAW == "drops" and form["text"][-1] in "01"
            if not (is_refused or is_dropped) or FLAW == "refuses-late":
                notes.append(form["text"])
                print(form["text"], file=log, flush=True)
            self.reply(402) if is_refused else self.reply(303, Location=f"/notes/{len(notes)}")


http.server.HTTPServer(("", 80), Handler).serve_forever()
