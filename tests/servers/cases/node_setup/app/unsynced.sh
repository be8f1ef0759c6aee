#!/bin/sh
# Writes two files during the warm-up, and two just after it.
echo "found: $(cat early late /var/lib/shop/early /var/lib/shop/late 2>/dev/null | xargs)."
echo 1 >early
echo 2 >/var/lib/shop/early
sleep 2.01
echo 3 >late
echo 4 >/var/lib/shop/late
exec sleep 99
