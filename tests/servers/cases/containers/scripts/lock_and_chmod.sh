#!/bin/sh
exec 4</app/a
flock 4
echo x >>/app/a
flock -n /app/a true || echo held

python3 -S /project/scripts/chmod.py
stat -c %a /app/b /app/c
exec sleep 99
