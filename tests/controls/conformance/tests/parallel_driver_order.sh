#!/bin/bash
# It tolerates every error, so Seedbed's own checks must notice an outage.
order=$SRANDOM
exec 3<>/dev/tcp/api/7000 || exit 0
echo -en "POST /orders/$order HTTP/1.1\r\n\r\n" >&3
read -r -t 1 -N 999 response <&3
[[ $response != *' 200 '* ]] || echo "$order" >>"$SHARED/accepted"
