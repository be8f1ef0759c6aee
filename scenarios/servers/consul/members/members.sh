#!/bin/sh
# Prints the Raft servers that this one knows, or adds or removes $MEMBER.
export CONSUL_HTTP_ADDR="$ADDRESS:8500"
peers() { consul operator raft list-peers "$@"; }
case $1 in
  view) list=$(peers -stale) && echo "$list" | awk 'NR > 1 { print $2, $3, $5 }' ;;
  # The new server joins by itself, and the leader gives it a vote once it is stable.
  add) peers | grep "^$MEMBER .* true " ;;
  remove)
    list=$(peers) || exit
    echo "$list" | grep -q " $MEMBER_ADDRESS:" || exit 0
    consul leave -http-addr "$MEMBER_ADDRESS:8500"
    exit 1 # The next attempt confirms it.
    ;;
esac
