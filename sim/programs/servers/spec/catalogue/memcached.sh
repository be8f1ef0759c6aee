#!/bin/sh
# about: Memcached on port 11211
# program: memcached
# installation: apt-get install memcached
start() { exec memcached "$@"; }
check() { bash -c ': </dev/tcp/127.0.0.1/11211'; }
