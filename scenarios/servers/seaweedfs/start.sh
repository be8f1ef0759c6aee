#!/bin/sh
# Starts a SeaweedFS master, which is a member of a Raft group, and a volume server.
peers=
for peer in $NODES; do peers=$peers${peers:+,}$peer:9333; done
exec weed server -dir /data -ip "$NODE" -master.peers "$peers" -master.electionTimeout 2s \
  -master.volumeSizeLimitMB 8 -master.telemetry=false
