#!/usr/bin/env python3
"""Appends a byte to a file that it never closes."""
import os
import typing


class Order:
    def place(self):
        pass


typing.Optional[Order]  # The cache of `typing` now keeps the class alive, and with it these globals.
record = open("/tmp/record", "a")
print("found", os.path.getsize("/tmp/record"))
record.write("x")
