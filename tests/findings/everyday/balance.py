"""A deposit reads a balance and writes the sum, and loses another deposit in between."""
import os
import time

import psycopg2.errors
from web import serve, transaction

REPAIR, WINDOW = os.environ["FIXED"], float(os.environ["WINDOW"])


def deposit(account):
    with transaction() as sql:
        if REPAIR == "serializable":
            sql("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE")
        lock = " FOR UPDATE" if REPAIR == "yes" else ""
        ((balance,),) = sql("SELECT balance FROM accounts WHERE id = %s" + lock, account)
        time.sleep(WINDOW)
        sql("UPDATE accounts SET balance = %s WHERE id = %s", balance + 10, account)


def handle(method, what, account):
    if method == "GET":
        with transaction() as sql:
            ((balance, now),) = sql("SELECT balance, now() FROM accounts WHERE id = %s", account)
        return 200, f'{{"balance": {balance}, "time": "{now}"}}'
    while True:
        try:
            deposit(account)
            return 200, "done"
        except psycopg2.errors.SerializationFailure:
            continue


serve(handle)
