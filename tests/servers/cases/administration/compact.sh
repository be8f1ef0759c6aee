#!/bin/sh
# The server numbers its revisions by lines, so it repeats a revision after this.
echo "compacting on $NODE"
sed -i 1d a.log
