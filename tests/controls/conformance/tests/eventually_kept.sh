#!/bin/bash
# It gives up on an instance that is gone.
[ $# = 1 ] || { timeout 2 "$0" now; exit $(($? == 1)); }
exec 3<>/dev/tcp/api/7000 || exit 0
echo -en 'GET /orders HTTP/1.1\r\n\r\n' >&3
read -r -t 1 -d '}' response <&3
[[ $response == *' 200 '* && -e $SHARED/accepted ]] || exit 0
while read -r order; do
  [[ $response == *"$order"* ]] || { echo "order $order is lost" && exit 1; }
done <"$SHARED/accepted"
