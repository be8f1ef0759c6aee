#!/bin/sh
# A prefix for a service. From $AFTER seconds after its first start, it hangs, or exits with $CODE.
if [ -e /tmp/broken ]; then
  [ -z "$CODE" ] || exit "$CODE"
  exec sleep 9999
fi
(sleep "$AFTER" && touch /tmp/broken && kill -KILL $$) &
