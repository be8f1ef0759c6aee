#!/bin/sh
# The case counts the calls of sync to see whether this has run. in/second does not exist at first.
sync
ln -s /project/in in
cat in/first in/second >/data/text
exit 0
