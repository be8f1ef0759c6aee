"""The TCP ports of the services."""
import socket

PORTS: list[tuple[str, int]] = [
    # @ports@
]


def closed_ports() -> list[str]:
    closed = []
    for host, port in PORTS:
        try:
            socket.create_connection((host, port), timeout=2).close()
        except OSError as error:
            closed.append(f"{host}:{port} ({error})")
    return closed
