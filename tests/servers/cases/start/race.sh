#!/bin/sh
# With about a third of the seeds, it meets a problem and runs the command $1. Otherwise it runs $2.
if [ "$(od -An -N1 -tu1 /dev/urandom)" -lt 90 ]; then
  echo two rows
  $1
fi
touch /tmp/up
$2
