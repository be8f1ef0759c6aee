#!/bin/sh
# Prints what the last crash has left, and replaces f without a sync.
cd /project/files || exit
echo "found $(paste -d ' ' f kept)."
echo old >f
sync
echo new >t
mv t f
sleep 99
