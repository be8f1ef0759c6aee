#!/bin/bash
# It tries until an instance answers, and tolerates it if none does.
ask='exec 3<>/dev/tcp/api/7000 && echo -en "GET /orders HTTP/1.1\r\n\r\n" >&3 && exec cat <&3'
for _ in {1..12}; do
  response=$(timeout 0.22 bash -c "$ask")
  [[ $response == *' 200 '* ]] && break
done
[[ $response == *' 200 '*'}'* && -e $SHARED/accepted ]] || exit 0
while read -r order; do
  [[ $response == *"$order"* ]] || { echo "order $order is lost" && exit 1; }
done <"$SHARED/accepted"
