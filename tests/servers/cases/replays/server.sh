#!/bin/sh
# Counts its starts in a file of the host. It crashes in those that $CRASHES matches.
echo >>/project/starts
start=$(wc -l </project/starts)
[ -z "$LOGS" ] || echo "start $start"
sleep 1
if echo "$start" | grep -qxE "$CRASHES"; then kill -SEGV $$; fi
exec sleep 1000
