#!/bin/sh
# The health check of db.sh. It records the seconds since the start of the service.
read -r began </tmp/began
echo $(($(date +%s) - began)) >>/tmp/checks
test -e /tmp/up
