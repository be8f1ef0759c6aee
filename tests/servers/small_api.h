// A fixture with a threaded HTTP server in Python, whose handler each test writes.
#pragma once

#include "tests/servers/application.h"

namespace seedbed::testing {

class SmallApi : public ApplicationTest {
 protected:
  /// `on_request` is Python that may set `status` and `body`. `on_start` runs once it listens.
  void program(const std::string& file, const std::string& on_request,
               const std::string& on_start = "") const {
    write(file, R"py(import os, socket, threading, time
def call(host, request):
    with socket.create_connection((host, 80), 3) as peer:
        peer.sendall(request.encode() + b" HTTP/1.0\r\nContent-Length: 0\r\n\r\n")
        return int(peer.makefile().read().split()[1])
def serve(client):
    status, body, lines = 200, "", client.makefile()
    path = lines.readline().split()[1]
    while lines.readline().strip(): pass
    )py" + on_request +
                    R"py(
    client.sendall(f"HTTP/1.0 {status} x\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
def accept():
    while True: threading.Thread(target=serve, args=[server.accept()[0]]).start()
server, seen, began = socket.create_server(("", 80)), {}, time.monotonic()
threading.Thread(target=accept).start()
)py" + on_start + "\nthreading.Event().wait()\n");
  }
  void api(const std::string& on_request, const std::string& on_start = "") const {
    program("api.py", on_request, on_start);
    scenario(R"(groups:
  - { name: payments, like: stub }
  - { name: api, command: python3 -SBu api.py }
promise: { recovery: 3s }
workload: { kind: http, requests: "POST http://api/orders/{id}", clients: 1, within: 4s }
)");
  }
};

}  // namespace seedbed::testing
