#!/bin/sh
order=$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')
curl -sSf -m 3 -X POST "http://app:3000/orders/$order" && echo "$order" >>"$SHARED/accepted"
sleep 0.1
exit 0
