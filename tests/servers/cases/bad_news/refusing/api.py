"""After a restart, it answers every request with 404."""
import http.server
import os

broken = os.path.exists("started") and "FIXED" not in os.environ
open("started", "w").close()


class Api(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.send_response(404 if broken else 201)
        self.end_headers()


http.server.HTTPServer(("", 8080), Api).serve_forever()
