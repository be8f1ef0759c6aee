#!/bin/sh
# Runs a command. After a restart, it first waits for $DELAY seconds.
mkdir /data/booted || sleep "$DELAY"
exec "$@"
