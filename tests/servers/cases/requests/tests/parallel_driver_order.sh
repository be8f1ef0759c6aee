#!/bin/bash
sleep 0.4
exec 3<>/dev/tcp/api/80 || exit 0
trap '' PIPE
printf 'POST /orders HTTP/1.1\r\nContent-Length: 15\r\n\r\norder-%08x0' "$SRANDOM" >&3
read -r -d '' -t 20 <&3
exit 0
