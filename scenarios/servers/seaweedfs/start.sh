#!/bin/sh
# Starts a SeaweedFS master, which is a member of a Raft group, and a volume server.
# The default sequencer counts in memory, so a new leader repeats the keys that have no file yet.
export WEED_MASTER_SEQUENCER_TYPE=snowflake WEED_MASTER_SEQUENCER_SEQUENCER_SNOWFLAKE_ID="${NODE#n}"
# With the default Raft, the service can hang after its leader has crashed while it added volumes.
peers=
for peer in $NODES; do peers=$peers${peers:+,}$peer:9333; done
exec weed server -dir /data -ip "$NODE" -master.peers "$peers" -master.electionTimeout 2s \
  -master.volumeSizeLimitMB 8 -master.telemetry=false -master.raftHashicorp -master.resumeState
