#!/bin/sh
echo "$$$(ls /run; ls /dev/shm)" >/proc/1/fd/1
touch /run/pid /dev/shm/x
exec sleep 99
