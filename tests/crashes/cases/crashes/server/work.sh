#!/bin/sh
# Prints what the last crash has left, and replaces the 4 bytes of f by 10,000 without a sync.
[ ! -f f ] || echo "size $(wc -c <f)."
echo old >f
sync
printf %10000s n >t
mv t f
sleep 99
