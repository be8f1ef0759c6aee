#!/bin/sh
# Becomes healthy after $1 seconds, and later prints the times of its health checks.
date +%s >/tmp/began
sleep "$1"
touch /tmp/up
sleep 40
echo "checked at $(xargs </tmp/checks)"
exec sleep 999
