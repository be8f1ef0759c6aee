#!/bin/sh
# about: MongoDB on port 27017, without a replica set
# program: mongod
# installation: micromamba install -c conda-forge mongodb=7.0
start() {
  mkdir -p db
  exec mongod --dbpath /data/db --bind_ip_all --wiredTigerCacheSizeGB 0.25 \
    --setParameter diagnosticDataCollectionEnabled=false "$@"
}
check() { bash -c ': </dev/tcp/127.0.0.1/27017'; }
