"""Two workers take the same job."""
import sys
import time

from web import FIXED, serve, transaction


def handle(method, what, job=None):
    with transaction() as sql:
        if method == "GET":
            return 200, " ".join(r[0] for r in sql("SELECT id FROM runs GROUP BY 1 HAVING count(*) > 1"))
        sql("INSERT INTO jobs VALUES (%s) ON CONFLICT DO NOTHING", job)
    return 202, "queued"


if sys.argv[1] == "api":
    serve(handle)
while True:
    try:
        with transaction() as sql:
            rows = sql(
                "SELECT id FROM jobs WHERE state = 'new' LIMIT 1"
                + (" FOR UPDATE SKIP LOCKED" if FIXED else "")
            )
            if rows:
                sql("UPDATE jobs SET state = 'taken' WHERE id = %s", rows[0][0])
        if rows:
            with transaction() as sql:
                sql("INSERT INTO runs VALUES (%s)", rows[0][0])
            continue
    except Exception as e:
        print("error:", repr(e)[:80], flush=True)
    time.sleep(1)
