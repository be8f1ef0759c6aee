#!/bin/sh
grep -r . /a /scratch | sort | xargs
echo new >/scratch/x
echo new >/a/kept
sync
sleep 3
echo new >/a/changed
rm /a/removed
exec sleep 99
