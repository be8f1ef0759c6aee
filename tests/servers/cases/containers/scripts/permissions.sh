#!/bin/sh
mkdir /d
: >/d/key
chmod 400 /d/key
chmod 555 /d

echo new >/d/key
: >/d/other
cat /d/key
stat -c %a /d /d/key
chmod 600 /d/key
stat -c %a /d/key
exec sleep 99
