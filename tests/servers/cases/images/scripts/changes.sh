#!/bin/sh
cat /link
echo more >>/link
cat /a/one
readlink /link

rm /a/two
rmdir /b 2>/dev/null || echo full
mv /a /moved
find /moved /b | sort | xargs

test -e /a || test -e /host/. || echo gone
rm -r /b
mkdir /b
ls /b

cd /moved/sub && cat ../one ../../../etc/../moved/sub/three | xargs
exec sleep 99
