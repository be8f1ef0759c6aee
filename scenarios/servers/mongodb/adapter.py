"""A set in MongoDB, through PyMongo. The primary takes the writes, with the write concern W."""
import os
from typing import Any

import pymongo

from seedbed_adapter import TIMEOUT, serve

W = os.environ["W"]


class Client:
    def __init__(self, node: str) -> None:
        def prefer_node(members: list[Any]) -> list[Any]:
            return [member for member in members if member.address[0] == node] or members

        limit = TIMEOUT * 1000
        self.client = pymongo.MongoClient(
            node, replicaSet="main", w=int(W) if W.isdigit() else W, retryWrites=False, retryReads=False,
            readPreference="nearest", readConcernLevel="majority", server_selector=prefer_node,
            serverSelectionTimeoutMS=limit, connectTimeoutMS=limit, socketTimeoutMS=limit)
        self.database = self.client.test

    def add(self, element: int) -> None:
        self.database.elements.insert_one({"_id": element})

    def read(self) -> list[int]:
        # In a causally consistent session, this client's member first catches up with the write.
        with self.client.start_session() as session:
            self.database.reads.insert_one({}, session=session)
            return sorted(row["_id"] for row in self.database.elements.find(session=session))

    def close(self) -> None:
        self.client.close()


serve(Client, errors=(pymongo.errors.PyMongoError,))
