"""An HTTP server and a client for port 80, which load much faster than http.server and urllib.

A handler takes a Request. It returns a Response, or None for an empty one with the status 200.
"""
import socket
import threading


class Request:
    def __init__(self, stream):
        self.method, self.path, _ = stream.readline().decode().split()
        self.headers = {}
        while line := stream.readline().decode().strip():
            name, _, value = line.partition(":")
            self.headers[name.lower()] = value.strip()
        self.body = stream.read(int(self.headers.get("content-length", 0))).decode()


class Response:
    def __init__(self, status=200, body="", headers=()):
        lines = [f"HTTP/1.0 {status} x", f"Content-Length: {len(body.encode())}", *headers, "", body]
        self.data = "\r\n".join(lines).encode()


def call(host, route):
    """Sends a request such as "GET /", and returns the status of its response."""
    with socket.create_connection((host, 80), 3) as peer:
        peer.sendall(f"{route} HTTP/1.0\r\nContent-Length: 0\r\n\r\n".encode())
        if reply := peer.makefile().read():
            return int(reply.split()[1])
        raise ConnectionError(f"{host} has not responded")


def respond(client, handler):
    with client, client.makefile("rb") as stream:
        try:
            if stream.peek():
                client.sendall((handler(Request(stream)) or Response()).data)
        except OSError as error:
            print(error, flush=True)


def serve_in_turn(handler):
    server = socket.create_server(("", 80))
    while True:
        respond(server.accept()[0], handler)


def serve_in_threads(handler, job=lambda: None):
    """Handles each request in a new thread. The main thread runs the job once the server listens."""
    def accept():
        while True:
            threading.Thread(target=respond, args=[server.accept()[0], handler]).start()

    server = socket.create_server(("", 80))
    threading.Thread(target=accept).start()
    job()
    threading.Event().wait()
