#!/bin/sh
# Prints the members that this server knows, or adds or removes $MEMBER.
ctl() { etcdctl --endpoints "$NODE:2379" --command-timeout 2s "$@"; }
[ "$1" != view ] || { ctl member list; exit; }
# The list is a local copy, which a linearizable read brings up to date.
ctl get any && members=$(ctl member list) || exit
id=$(echo "$members" | grep "http://$MEMBER:2380" | cut -d , -f 1)
case $1 in
  add) [ -n "$id" ] || ctl member add "$MEMBER" --peer-urls "http://$MEMBER:2380" ;;
  remove) [ -z "$id" ] || ctl member remove "$id" ;;
esac
