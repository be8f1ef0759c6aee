#!/bin/sh
set -- /app/conf /app/db /v/db /declared/db
cat "$@" 2>/dev/null | xargs
for file; do echo "$file" >"$file"; done
exec sleep 99
