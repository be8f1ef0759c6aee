#!/bin/sh
while [ "$(redis-cli -h queue LLEN jobs)" != 0 ]; do sleep 1; done
sleep 1
redis-cli -h queue SMEMBERS finished >members
if lost=$(grep -vxFf members "$SHARED/enqueued"); then
  echo "these jobs were never finished: $lost"
  exit 1
fi
