#!/bin/sh
if [ "${1-$FLAW}" = aborts ] && mkdir once; then sleep 1 && kill -ABRT $$; fi
exec busybox httpd -f -p 0.0.0.0:8080 -h /project
