#!/usr/bin/env python3
"""Prints random bytes of a TLS session, and of the certificate of the authority."""
import socket
import ssl

tls = ssl.create_default_context().wrap_socket(socket.create_connection(("pay", 443)), server_hostname="pay")
print("saw", tls.get_channel_binding().hex(), open("/.seedbed/authority.pem", "rb").read()[-80:-60].hex())
