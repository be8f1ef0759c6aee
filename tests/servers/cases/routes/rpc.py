"""Calls the gRPC methods in its arguments, or serves if it has none. The method /a/_5_ has the status 5."""
import socket
import sys


def headers(*pairs):
    """Returns a frame of HTTP/2 that ends the stream 1."""
    block = b"".join(bytes([0, len(name), *name, len(value), *value]) for name, value in pairs)
    return bytes([0, 0, len(block), 1, 5, 0, 0, 0, 1]) + block


def call(path):
    with socket.create_connection(("rpc", 80)) as peer:
        request = headers((b":path", path.encode()), (b"content-type", b"application/grpc"))
        peer.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + request)
        peer.recv(99)


def serve():
    listener = socket.create_server(("", 80))
    while True:
        peer = listener.accept()[0]
        peer.sendall(headers((b":status", b"200"), (b"grpc-status", peer.recv(999).split(b"_")[1])))


if len(sys.argv) == 1:
    serve()
for method in sys.argv[1:]:
    call(method)
