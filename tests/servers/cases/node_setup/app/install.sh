#!/bin/sh
sleep 30
echo "$NODE$(od -An -N4 -tx4 /dev/urandom)" >installed
