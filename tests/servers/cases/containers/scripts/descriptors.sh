#!/bin/sh
exec 3</log
echo line >>/log
cat <&3

echo new 3</other >>/dev/fd/3
echo new >>/proc/self/root/app/data
cat /other /app/data | xargs

cat /dev/own 2>/dev/null
echo own >/dev/own
cat /dev/own
exec sleep 99
