"""Executes a statement of durability_aio_test.cpp. The second argument is the folder of aio.py."""
import importlib
import os
import sys

sys.path.append(sys.argv[2])
aio = importlib.import_module("aio")
f, context = aio.created("f", b"old"), aio.Context()
os.setxattr(f, "user.a", b"old")
os.sync()


def synced_write():
    counter = os.eventfd(0)
    print(context.submit(aio.write(f, b"new", flags=os.RWF_DSYNC, counter=counter)), context.events(0))
    print(os.eventfd_read(counter), context.events(0))


exec(sys.argv[1], vars(aio) | globals())
