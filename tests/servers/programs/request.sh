#!/bin/bash
# Sends one request, and prints the first line of the response. It starts much faster than curl.
#
#   request.sh api GET /cart
exec 3<>"/dev/tcp/$1/80" || exit
printf '%s %s HTTP/1.1\r\n\r\n' "$2" "$3" >&3
read -r status <&3 && echo "$status"
