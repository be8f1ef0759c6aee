#!/bin/sh
# Starts one server of a NATS cluster with JetStream.
PATH=$PATH:/usr/sbin
routes=
for peer in $NODES; do routes=$routes${routes:+,}nats://$peer:6222; done
exec nats-server --name "$NODE" --addr "$ADDRESS" --jetstream --store_dir /data \
  --cluster_name main --cluster "nats://$ADDRESS:6222" --routes "$routes"
