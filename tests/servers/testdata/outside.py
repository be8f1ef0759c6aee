"""Passes each order to an outside service, and repeats the call after an error."""
import email.message
import http.server
import smtplib
import ssl
import sys
import urllib.request

HOW, OPTIONS = sys.argv[1], sys.argv[2:]
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT) if "pinned" in OPTIONS else ssl.create_default_context()
context.verify_flags |= ssl.VERIFY_X509_STRICT
if "tls1.2" in OPTIONS:
    context.maximum_version = ssl.TLSVersion.TLSv1_2


def charge(order):
    request = urllib.request.Request(HOW, order.encode(), {"Idempotency-Key": order} if "keyed" in OPTIONS else {})
    with urllib.request.urlopen(request, context=context, timeout=2) as response:
        print(response.status, response.read().decode())


def mail(order):
    message = email.message.EmailMessage()
    message["From"], message["To"], message["Subject"] = "shop@example.com", "ann@example.com", "Bestätigung"
    message["Message-ID"] = f"<{hash(order)}@shop>"
    message.set_content("Hello")
    message.add_alternative("x" * 73 + order, "html", cte="base64" if HOW == "465" else "quoted-printable")
    host = "smtp.example.com"
    with smtplib.SMTP_SSL(host, context=context) if HOW == "465" else smtplib.SMTP(host, 587) as server:
        if HOW == "587":
            server.starttls(context=context)
        server.login("shop", "secret")
        server.send_message(message)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        status = 502
        for _ in range(2):
            try:
                (mail if HOW.isdigit() else charge)(self.path[1:])
                status = 402 if "refuses" in OPTIONS and self.path[-1] in "012" else 200
                break
            except OSError as error:
                print(error)
        self.send_response(200 if "careless" in OPTIONS else status)
        self.end_headers()


http.server.HTTPServer(("", 80), Handler).serve_forever()
