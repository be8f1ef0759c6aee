"""A set as the names of the objects in a bucket, through the S3 API with version 2 signatures."""
import base64
import email.utils
import hmac
import http.client
import re

from seedbed_adapter import serve


class Client:
    has_bucket = False

    def __init__(self, node: str) -> None:
        self.http = http.client.HTTPConnection(node, 9000)
        self.http.connect()
        if not Client.has_bucket:
            self.call("PUT", "/set")
            Client.has_bucket = True

    def call(self, method: str, path: str) -> str:
        date = email.utils.formatdate(usegmt=True)
        signature = hmac.digest(b"password", f"{method}\n\n\n{date}\n{path}".encode(), "sha1")
        authorization = "AWS test:" + base64.b64encode(signature).decode()
        self.http.request(method, path, headers={"Date": date, "Authorization": authorization})
        response = self.http.getresponse()
        text = response.read().decode()
        if response.status != 200 and "BucketAlreadyOwnedByYou" not in text:
            raise http.client.HTTPException(text)
        return text

    def add(self, element: int) -> None:
        self.call("PUT", f"/set/{element}")

    def read(self) -> list[int]:
        listing = self.call("GET", "/set")
        assert "<IsTruncated>false" in listing, "the set has more than one page of 1,000 elements"
        return sorted(int(name) for name in re.findall(r"<Key>(\d+)</Key>", listing))

    def close(self) -> None:
        self.http.close()


serve(Client, errors=(http.client.HTTPException,))
