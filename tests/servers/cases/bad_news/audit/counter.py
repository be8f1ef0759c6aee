"""POST counts. GET caches its first answer for ever."""
import http.server
import os

count, cached = 0, None


class Counter(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        global count
        count += 1
        self.send_response(204)
        self.end_headers()

    def do_GET(self):
        global cached
        cached = count if cached is None or "FIXED" in os.environ else cached
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"%d %d" % (cached, count))


http.server.HTTPServer(("", 8080), Counter).serve_forever()
