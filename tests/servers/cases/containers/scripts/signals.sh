#!/bin/sh
trap 'echo got' USR1
(sleep 1; kill -USR1 1) &
setsid sh -c "sleep 0.1; echo \$? \$PPID; :"
wait
grep PPid /proc/1/status | xargs
exec sleep 99
