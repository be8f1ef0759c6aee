#!/bin/sh
# about: etcd on port 2379
# program: etcd
# installation: apt-get install etcd-server
start() {
  exec etcd --data-dir /data/etcd --listen-client-urls http://0.0.0.0:2379 \
    --advertise-client-urls "http://$NODE:2379" "$@"
}
check() {
  bash -c 'exec 3<>/dev/tcp/127.0.0.1/2379 &&
    printf "GET /health HTTP/1.0\r\n\r\n" >&3 && grep -q true <&3'
}
