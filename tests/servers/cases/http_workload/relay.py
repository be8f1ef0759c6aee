r"""An API that sends the requests of relayed.txt to a stub for each order.

Each line has a method, a path, an optional header in parentheses, and a body in which \n, \r and \\ are
escapes. ID stands for the order's number, HEX for that in hexadecimal, and ORDER for {"order": ID}.
"""
import _socket  # This program starts very often, and `socket` takes much longer to load.
import codecs
import zlib

WINDOW_BITS = {"Content-Encoding: gzip": 31, "Content-Encoding: deflate": -15}


def send(method, path, rest=""):
    header, text = rest[1:].split(") ", 1) if rest.startswith("(") else ("", rest)
    body = codecs.escape_decode(text)[0]
    if header in WINDOW_BITS:
        body = zlib.compress(body, wbits=WINDOW_BITS[header])
    head = filter(None, [f"{method} {path} HTTP/1.1", header, f"Content-Length: {len(body)}"])
    stub = _socket.socket()
    stub.connect((b"pay", 80))
    stub.sendall("\r\n".join(head).encode() + b"\r\n\r\n")
    if header.startswith("Expect"):
        stub.recv(99)
    stub.sendall(body)
    stub.recv(99)


template = open("/project/relayed.txt").read().replace("ORDER", '{"order": ID}')
listener = _socket.socket()
listener.bind(("", 80))
listener.listen()
while True:
    client, request = _socket.socket(fileno=listener._accept()[0]), ""
    while not request.endswith("}"):
        request += client.recv(999).decode()
    number = request[-11:-2]  # The UUID ends with it.
    for line in template.replace("ID", number).replace("HEX", hex(int(number))).splitlines():
        send(*line.split(" ", 2))
    client.sendall(b"HTTP/1.1 201 X\r\n\r\n")
    client.close()
