#!/bin/sh
sleep 1
nslookup a 127.0.0.11 | grep -c 172.28.1.2
nslookup none | grep -q NXDOMAIN && wget -qO- old/group | head -1
exec sleep 99
