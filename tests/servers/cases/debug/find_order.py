"""Prints the row of an order in the database of the shop."""
import sqlite3
import sys

orders = sqlite3.connect("orders.db", timeout=0)
print(orders.execute("SELECT * FROM orders WHERE id = ?", [int(sys.argv[1])]).fetchall())
