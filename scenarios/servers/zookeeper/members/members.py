"""Prints the configuration that this server has, or adds or removes $MEMBER."""
import logging
import os
import sys

from kazoo.client import KazooClient

logging.disable()
session = KazooClient(f"{os.environ['NODE']}:2181", timeout=4)
session.start(2)
member = os.environ.get("MEMBER", "")
# Both changes do nothing if they have already been made.
if sys.argv[1] == "add":
    session.reconfig(f"server.{member[1:]}={member}:2888:3888;{member}:2181", None, None)
elif sys.argv[1] == "remove":
    session.reconfig(None, member[1:], None)
else:
    print(session.get("/zookeeper/config")[0].decode())
session.stop()
