"""A counter in MariaDB. The argument ends its SELECT."""
import http.server
import sys

import pymysql


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with pymysql.connect(host="db", user="root", database="app") as db, db.cursor() as cursor:
            cursor.execute("SELECT n FROM `counter` " + sys.argv[1])
            (count,) = cursor.fetchone()
            if self.command == "POST":
                cursor.execute("UPDATE `counter` SET n = %s", (count + 1,))
            db.commit()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"count": %d}' % count)

    do_POST = do_GET


http.server.ThreadingHTTPServer(("", 80), Handler).serve_forever()
