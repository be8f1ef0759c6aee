"""A store of notes: POST /notes/ID adds one, and GET /notes/ID finds it. $BUG selects one defect."""
import http.server
import json
import os

BUG = os.environ.get("BUG", "")
os.chdir(os.environ.get("FOLDER", "."))
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
os.fsync(os.open(".", os.O_RDONLY))

if not (os.path.exists("identity") and open("identity").read() == "node 1\n"):
    os.ftruncate(log, 0)  # A node without an identity is a new one.
    with open("identity", "w") as file:
        file.write("node 1\n")
        file.flush()
        if BUG != "unsynced-identity":
            os.fsync(file.fileno())

data = open("log", "rb").read()
whole = data[:data.rfind(b"\n") + 1]
if BUG == "trusts-the-tail" and whole != data:
    whole = b""  # It takes an unfinished record for corruption, and starts over.
os.ftruncate(log, len(whole))
notes = {json.loads(line) for line in whole.splitlines()}


class Notes(http.server.BaseHTTPRequestHandler):
    def reply(self, status, body=""):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body.encode())

    def do_POST(self):
        os.write(log, json.dumps(self.path).encode() + b"\n")
        if BUG != "never-syncs":
            os.fsync(log)
        notes.add(self.path)
        self.reply(201)

    def do_GET(self):
        self.reply(200, self.path) if self.path in notes else self.reply(404)


http.server.HTTPServer(("", 8080), Notes).serve_forever()
