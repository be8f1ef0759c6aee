#!/bin/sh
id -u
start-stop-daemon -S -c app -n none -a /bin/sh -- -c \
  'id -u; start-stop-daemon -S -c root -n none -a /bin/sh 2>/dev/null || echo refused'
exec sleep 99
