"""Two requests both find that a coupon is unused, and both apply it."""

from web import FIXED, serve, transaction


def handle(method, what, customer=None):
    with transaction() as sql:
        if method == "GET":
            return 200, " ".join(
                r[0] for r in sql("SELECT customer FROM applied GROUP BY 1 HAVING count(*) > 1")
            )
        if FIXED:
            sql("SELECT pg_advisory_xact_lock(hashtext(%s))", customer)
        if sql("SELECT 1 FROM applied WHERE customer = %s", customer):
            return 409, "already applied"
        sql("INSERT INTO applied VALUES (%s)", customer)
    return 201, "applied"


serve(handle)
