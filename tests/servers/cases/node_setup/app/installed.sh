#!/bin/sh
echo "found: $(cat installed)."
exec sleep 99
