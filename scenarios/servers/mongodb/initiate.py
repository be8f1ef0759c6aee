"""Initiates the replica set once all members accept connections."""
import os

import pymongo

NODES = os.environ["NODES"].split()

for node in NODES:
    with pymongo.MongoClient(node, directConnection=True) as member:
        member.admin.command("ping")
pymongo.MongoClient(NODES[0], directConnection=True).admin.command("replSetInitiate", {
    "_id": "main",
    "members": [{"_id": number, "host": node} for number, node in enumerate(NODES)],
    "settings": {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500},
})
