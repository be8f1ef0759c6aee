#!/bin/sh
# Tries an installed Seedbed as a new user would, without the sources or a compiler. It needs python3.
#
#   tests/install/try_release.sh FOLDER_OF_THE_PROGRAM [VERSION]
set -eu

PATH=$(cd "$1" && pwd):/usr/bin:/bin
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"

# exits CODE ARGUMENT...: runs Seedbed, and ends the script unless it exits with that code.
exits() {
  wanted=$1 && shift
  seedbed "$@" >log 2>&1 && code=0 || code=$?
  [ "$code" -eq "$wanted" ] || { cat log && echo "seedbed $*: expected exit code $wanted, got $code" && exit 1; }
  echo "ok: seedbed $*"
}

version=$(seedbed --version | cut -d ' ' -f 2 | cut -d + -f 1)
[ "$version" = "${2-$version}" ] || { echo "expected version $2, got $version" && exit 1; }
exits 0 run scenarios/raft/chaos.yaml
exits 0 new server mydb
exits 0 run mydb/scenario.yaml
exits 1 run mydb/scenario.yaml --set with.env.SYNC=never
exits 0 new app myshop
exits 0 run myshop/scenario.yaml
exits 1 run myshop/scenario.yaml --set with.env.OUTBOX=off
