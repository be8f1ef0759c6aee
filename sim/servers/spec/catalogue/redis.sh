#!/bin/sh
# about: Redis on port 6379, which by default takes only rare snapshots
# program: redis-server
# installation: apt-get install redis-server
start() { exec redis-server "$@" --protected-mode no; }
check() { redis-cli ping | grep -E 'PONG|NOAUTH'; }
