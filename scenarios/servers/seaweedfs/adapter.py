"""Unique file ids from the masters of SeaweedFS. A follower forwards the request to the leader."""
import http.client
import json

from seedbed_adapter import serve

COOKIE_DIGITS = 8


class Client:
    def __init__(self, node: str) -> None:
        self.http = http.client.HTTPConnection(node, 9333)
        self.http.connect()

    def generate(self) -> str:
        self.http.request("GET", "/dir/assign")
        response = self.http.getresponse()
        body = response.read()
        if response.status != 200:
            raise http.client.HTTPException(body)
        # An id ends with a random cookie, which would hide that its volume and key were assigned twice.
        return str(json.loads(body)["fid"][:-COOKIE_DIGITS])

    def close(self) -> None:
        self.http.close()


serve(Client, errors=(http.client.HTTPException,))
