"""Two invoices get the same number."""
from web import FIXED, serve, transaction


def handle(method, what, order):
    with transaction() as sql:
        if method == "GET":
            rows = sql("SELECT number FROM invoices WHERE id = %s", order)
            return (200, f'{{"order": "{order}", "number": {rows[0][0]}}}') if rows else (404, "{}")
        ((number,),) = sql("SELECT last + 1 FROM counter" + (" FOR UPDATE" if FIXED else ""))
        sql("UPDATE counter SET last = %s", number)
        sql("INSERT INTO invoices VALUES (%s, %s) ON CONFLICT DO NOTHING", order, number)
        return 201, f'{{"number": {number}}}'


serve(handle)
