#!/bin/sh
echo "$0 $(paste "$(dirname "$0")/../shared/name" /scenario/own)"
exec sleep 99
