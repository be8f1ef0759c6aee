#!/bin/sh
# Discards the history before the latest revision.
set -e
export ETCDCTL_ENDPOINTS="$NODE:2379"
etcdctl compact "$(etcdctl get key -w fields | sed -n 's/^"Revision" : //p')"
