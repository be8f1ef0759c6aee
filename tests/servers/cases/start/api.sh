#!/bin/sh
sleep "$DELAY"
echo '{"antithesis_setup":{"status":"complete"}}' >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"
exec python3 -S /project/listen.py 7000
