#!/bin/sh
# It becomes healthy only if no earlier start has left its lock behind.
[ -f lock ] || touch /tmp/up
touch lock && sync
exec sleep 999
