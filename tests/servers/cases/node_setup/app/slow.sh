#!/bin/sh
# n1 is ready after 1.2 s, and n2 after 2.2 s.
began=$(date +%s)
sleep "${NODE#n}.2"
: >/run/up
sleep 3
echo "took $(($(date +%s) - began))s"
exec sleep 99
