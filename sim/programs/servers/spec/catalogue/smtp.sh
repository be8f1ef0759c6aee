#!/bin/sh
# about: a stand-in for a mail server on ports 25, 465, 587, 1025 and 2525, which records its messages; its options are --port and --delay-ms
# program: /.seedbed/http
# installation: cmake --install build
start() { exec /.seedbed/http smtp "$@"; }
check() { exec /.seedbed/http probe; }
