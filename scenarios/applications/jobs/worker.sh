#!/bin/sh
# Takes jobs from a Redis list. Each needs half a second, and is then recorded as done.
[ "$GRACEFUL" = no ] || trap 'stopping=yes' TERM
while [ -z "$stopping" ]; do
  job=$(redis-cli -h queue BLPOP jobs 1 | tail -n 1)
  [ -n "$job" ] || continue
  echo "took job $job"
  sleep 0.5
  redis-cli -h queue SADD finished "$job" >/dev/null
done
