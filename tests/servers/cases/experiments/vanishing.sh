#!/bin/sh
# The file of this server vanishes $DELAY seconds after a restart.
touch file
mkdir booted || (sleep "$DELAY" && rm file) &
sleep 0.1
sync
exec python3 -SB /project/api.py looks_for_files
