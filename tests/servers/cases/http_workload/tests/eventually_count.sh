#!/bin/sh
echo "$(wc -l <"$SHARED/accepted") orders"
exit 1
