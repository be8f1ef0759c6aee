#!/bin/sh
# about: a stand-in for an outside HTTP or HTTPS API on ports 80, 443 and 8080, which records its calls; its options are --port, --status, --body and --delay-ms
# program: /.seedbed/http
# installation: cmake --install build
start() { exec /.seedbed/http stub "$@"; }
check() { exec /.seedbed/http probe; }
