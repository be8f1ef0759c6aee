#!/bin/sh
echo "$1 $NODE $(uname -n) $A $B of $NODES"
getent hosts db api-2
exec sleep 99
