#!/usr/bin/env python3
"""A set that a crash does not take away: one file, written anew at each change. With an argument it
has a bug.

careless   answers before the file is safely on the disk
in-place   empties the file, and then writes it
"""
import json
import os
import sys

from node import Node

careless, in_place = "careless" in sys.argv, "in-place" in sys.argv
node = Node()
known = set()
if os.path.exists("set"):
    with open("set") as file:
        known = set(json.loads(file.read() or "[]"))


def save():
    name = "set" if in_place else "set.new"
    with open(name, "w") as file:
        json.dump(sorted(known), file)
        file.flush()
        if not careless:
            os.fsync(file.fileno())
    if not in_place:
        os.rename("set.new", "set")
        if not careless:
            folder = os.open(".", os.O_RDONLY)
            os.fsync(folder)
            os.close(folder)


@node.on("add")
def add(message):
    known.add(message["body"]["element"])
    save()
    node.reply(message, {"type": "add_ok"})


@node.on("read")
def read(message):
    node.reply(message, {"type": "read_ok", "value": sorted(known)})


node.run()
