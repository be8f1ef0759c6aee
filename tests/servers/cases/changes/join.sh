#!/bin/sh
# A join takes 50 ms and holds a lock. Unless it is REPAIRED, it keeps that after a transfer.
[ "$1" = add ] || exec touch /tmp/transferred
[ ! -e "member-$MEMBER" ] || exit 0
mkdir /tmp/joining 2>/dev/null || { echo 'a join is in progress' && exit 1; }
rm -f /tmp/transferred && sleep 0.05
if [ -e /tmp/transferred ]; then
  [ "$REPAIRED" = no ] || rmdir /tmp/joining
  echo 'lost the leadership' && exit 1
fi
touch "member-$MEMBER" && sync && rmdir /tmp/joining
