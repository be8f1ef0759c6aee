#!/bin/sh
echo "$0 $(pwd)"
exec sleep 99
