#!/bin/sh
echo "using $GIVEN $(cat /project/.env)" >&2
if [ -z "$FIXED" ] && mkdir once; then sleep 1 && kill -ABRT $$; fi
exec busybox httpd -f -p 0.0.0.0:8080 -h /project
