#!/bin/sh
# Starts one member of a MongoDB replica set, which n1 initiates at its first boot.
if [ "$NODE" = n1 ] && [ ! -d db ]; then /usr/bin/python3 /scenario/initiate.py & fi
mkdir -p db
exec mongod --replSet main --dbpath /data/db --bind_ip "$ADDRESS" --oplogSize 16 \
  --wiredTigerCacheSizeGB 0.25 --setParameter diagnosticDataCollectionEnabled=false
