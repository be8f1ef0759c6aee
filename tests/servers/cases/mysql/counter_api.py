"""A counter in MariaDB. $LOCK ends its SELECT."""
import os

import pymysql
from small_api import Response, serve_in_threads


def handle(request):
    with pymysql.connect(host="db", user="root", database="app") as db, db.cursor() as cursor:
        cursor.execute("SELECT n FROM `counter` " + os.environ.get("LOCK", ";"))
        (count,) = cursor.fetchone()
        if request.method == "POST":
            cursor.execute("UPDATE `counter` SET n = %s", (count + 1,))
        db.commit()
    return Response(200, '{"count": %d}' % count)


serve_in_threads(handle)
