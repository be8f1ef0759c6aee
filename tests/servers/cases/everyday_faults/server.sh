#!/bin/sh
# A server that needs $DRAIN seconds to stop.
trap 'echo draining; sleep "$DRAIN"; echo drained; exit 0' TERM
rm -f up
echo "began $1 $VERSION"
sleep 0.3
touch up
sleep 999 &
wait
