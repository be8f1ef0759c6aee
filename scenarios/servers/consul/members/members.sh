#!/bin/sh
# Prints the Raft servers that this one knows, or adds or removes $MEMBER.
export CONSUL_HTTP_ADDR="$ADDRESS:8500"
peers() { consul operator raft list-peers "$@"; }
case $1 in
  # The leader removes a server that seems dead. When that returns, it needs a while to regain its vote.
  view)
    list=$(peers -stale) && echo "$list" | grep -q "^$NODE .* true " &&
      echo "$list" | awk 'NR > 1 { print $2, $3, $5 }'
    ;;
  # The new server joins by itself, and the leader gives it a vote once it is stable.
  add) peers | grep "^$MEMBER .* true " ;;
  remove)
    if [ "$NODE" = "$MEMBER" ]; then
      consul leave
    else
      list=$(peers) || exit
      echo "$list" | grep -q " $MEMBER_ADDRESS:" || exit 0
      consul force-leave "$MEMBER"
    fi
    exit 1 # A later attempt on another server confirms it.
    ;;
esac
