#!/bin/sh
# Creates an example application, breaks one of its files, and sweeps one seed.
#
#   sweep.sh SEED shop|jobs [FILE BREAKAGE [SECONDS [EXIT_CODE]]]
set -eu
trap 'exit 99' EXIT # A failure of this script must not look like a verdict.
seed=$1 example=$2 file=example/${3-} breakage=${4-none} after=${5-} code=${6-}

edit() {
  sed -i.orig "$2" "$1"
  if cmp -s "$1" "$1.orig"; then echo "$2 does not change $1" && exit; fi
  rm "$1.orig"
}

rm -rf example
if [ "$example" = shop ]; then
  seedbed new app example >/dev/null
else
  cp -r "$CHECKOUT/scenarios/applications/jobs" example
  mv example/deployment.yaml example/scenario.yaml
  edit example/scenario.yaml 's/GRACEFUL: "no"/GRACEFUL: "yes"/'
fi

case $breakage in
  none) ;;
  hangs-after | exits-after)
    cat "breakage.${file##*.}" "$file" >joined
    cp joined "$file"
    ;;
  lacks-python) edit "$file" '1s/python3/nosuchpython/' ;;
  lacks-shell) edit "$file" '1s|#!|#!/no|' ;;
  calls-wrong-port) edit "$file" 's/8080/8081/' ;;
  calls-nothing) edit "$file" '1a sleep 1; exit 0' ;;
  *) echo "unknown breakage: $breakage" && exit ;;
esac

exec seedbed sweep example/scenario.yaml --seeds "$seed..$seed" \
  ${after:+--set "with.env.AFTER=$after"} ${code:+--set "with.env.CODE=$code"}
