"""Passes each order to an outside service, and repeats the call after an error.

The first argument is a URL, or a port for mail. The others are options.
"""
import ssl
import sys

from small_api import Response, serve_in_turn

TARGET, OPTIONS = sys.argv[1], sys.argv[2:]
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT) if "pinned" in OPTIONS else ssl.create_default_context()
context.verify_flags |= ssl.VERIFY_X509_STRICT
if "tls1.2" in OPTIONS:
    context.maximum_version = ssl.TLSVersion.TLSv1_2


def charge(order):
    import urllib.request
    headers = {"Idempotency-Key": order} if "keyed" in OPTIONS else {}
    request = urllib.request.Request(TARGET, order.encode(), headers)
    with urllib.request.urlopen(request, context=context, timeout=2) as response:
        print(response.status, response.read().decode())


def mail(order):
    import email.message
    import smtplib
    message = email.message.EmailMessage()
    message["From"], message["To"], message["Subject"] = "shop@example.com", "ann@example.com", "Bestätigung"
    message["Message-ID"] = f"<{hash(order)}@shop>"
    message.set_content("Hello")
    message.add_alternative("x" * 73 + order, "html", cte="base64" if TARGET == "465" else "quoted-printable")
    host = "smtp.example.com"
    with smtplib.SMTP_SSL(host, context=context) if TARGET == "465" else smtplib.SMTP(host, 587) as server:
        if TARGET == "587":
            server.starttls(context=context)
        server.login("shop", "secret")
        server.send_message(message)


def handle(request):
    order = request.path[1:]
    for _ in range(2):
        try:
            (mail if TARGET.isdigit() else charge)(order)
            return Response(402 if "refuses" in OPTIONS and order[-1] in "012" else 200)
        except OSError as error:
            print(error)
    return Response(200 if "careless" in OPTIONS else 502)


serve_in_turn(handle)
