"""A database that listens before it has loaded its data. It creates a folder at each of these steps."""
import os

from small_api import Response, serve_in_threads

status = 503


def load():
    global status
    os.mkdir("listens")
    print("loading")
    status = 200
    os.mkdir("loaded")


serve_in_threads(lambda request: Response(status), load)
