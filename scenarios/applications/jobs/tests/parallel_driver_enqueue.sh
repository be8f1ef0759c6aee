#!/bin/sh
job=$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')
redis-cli -h queue RPUSH jobs "$job" && echo "$job" >>"$SHARED/enqueued"
exit 0 # A refused job is no failure.
