#!/bin/sh
trap 'echo drained; exit 0' TERM
while :; do
  sleep 1 &
  wait
done
