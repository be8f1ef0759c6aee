#!/bin/sh
# Reports an assertion with this message and this condition.
printf '{"antithesis_assert": {"assert_type": "always", "message": "%s", "condition": %s}}\n' "$1" "$2" \
  >>"$ANTITHESIS_SDK_LOCAL_OUTPUT"
