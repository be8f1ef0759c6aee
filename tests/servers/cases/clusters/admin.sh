#!/bin/bash
# Sends `view`, `join NAME` or `leave NAME` to the server on this node.
exec 3<>"/dev/tcp/$NODE/7000" || exit
echo "[\"$1\", \"$2\"]" >&3
read -r -u 3 reply && [ "$reply" != null ] && echo "$reply"
