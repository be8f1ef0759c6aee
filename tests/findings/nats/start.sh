#!/bin/sh
# Starts one server of a NATS cluster with JetStream. NATS names the binary, and SYNC its sync_interval.
routes=
for peer in $NODES; do routes=$routes${routes:+,}nats://$peer:6222; done
echo "jetstream { store_dir: /data${SYNC:+, sync_interval: $SYNC} }" >/run/nats.conf
exec "$NATS" -c /run/nats.conf --name "$NODE" --addr "$ADDRESS" \
  --cluster_name main --cluster "nats://$ADDRESS:6222" --routes "$routes"
