#!/bin/sh
sleep 1
echo '{"antithesis_setup": {"status": "complete"}}' >>"$1"
exec sleep 999
