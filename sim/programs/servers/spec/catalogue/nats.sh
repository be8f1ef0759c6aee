#!/bin/sh
# about: NATS with JetStream on port 4222
# program: nats-server
# installation: apt-get install nats-server
start() { exec nats-server --jetstream --store_dir /data "$@"; }
check() { bash -c 'read -r info </dev/tcp/127.0.0.1/4222'; }
