#!/bin/sh
ls -1 /app
cat /app/main /app/modules/m /run/f
echo lost >/app/main
echo lost >/app/new
hostname
grep -c 'box.* alias' /etc/hosts
exec sleep 99
