#!/bin/sh
# Reports an assertion for each argument. As an SDK does when it starts, it truncates the file each time.
report() {
  echo "{\"antithesis_assert\": {\"assert_type\": \"$1\", \"message\": \"$2\", $3}}" \
    >"$ANTITHESIS_SDK_LOCAL_OUTPUT"
}
holds='"hit": true, "must_hit": true, "condition": true'
fails='"hit": true, "must_hit": true, "condition": false'

for name; do
  case $name in
    money-lost) report always 'money is conserved' "$fails"', "details": {"sum": 9}' ;;
    money-kept) report always 'money is conserved' "$holds" ;;
    retry) report sometimes 'a retry' "$holds" ;;
    no-retry) report sometimes 'a retry' "$fails" ;;
    corruption) report reachability 'a corrupt page' '"must_hit": false' ;;
    no-refund) report reachability 'a refund' '"hit": false, "must_hit": true' ;;
    optional) report reachability optional '"hit": false, "must_hit": false' ;;
    *) exit 2 ;;
  esac
done
