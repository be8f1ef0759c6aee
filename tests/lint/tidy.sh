#!/usr/bin/env bash
# Runs clang-tidy for tools/lint, in the root of the checkout, on the files named on stdin.
#
#   tests/lint/tidy.sh CACHE_FOLDER
#
# Nearly all of clang-tidy's time goes into the headers that every file includes, so related files are
# read as one unit. If names in such a group clash, each half of it is checked by itself.
set -uo pipefail

cache=$1
mkdir -p "$cache" || exit 4
# tests/CMakeLists.txt defines the SEEDBED_ paths. The files of `seedbed new protocol` include each other
# from where they will stand, and get SCENARIO from CMake.
flags=(-xc++ -std=c++23 -w -I. -isystem/usr/include/libxml2 -Itools/new/protocol/tree '-DSCENARIO=""')
while read -r name; do
  flags+=("-D$name\"\"")
done < <(grep -o 'SEEDBED_[A-Z_]*=' tests/CMakeLists.txt | sort -u)

# group_of FILE: sets `group`. The files of a group include much the same headers.
group_of() {
  case $1 in
    sim/base/* | sim/programs/os/* | sim/programs/tracer/*/* | tests/scenario/* | tests/trace/* | tools/new/*) group=${1%/*} ;;
    sim/check/handled_event.h | sim/check/periodic_timer.h) group=invariants ;;
    sim/check/* | sim/lib/schema/*) group=checks ;;
    sim/programs/servers/node/* | sim/programs/servers/faults/* | sim/programs/servers/image/*) group=server-nodes ;;
    sim/programs/servers/*) group=servers ;;
    sim/programs/crashes/* | sim/host/* | sim/report/* | tools/cli/debug/*) group=${1%/*} ;;
    sim/explore/* | sim/public/* | sim/run/* | sim/scenario/*) group=runs ;;
    sim/*) group=engine ;;
    protocols/[a-e]*) group=protocols-1 ;;
    protocols/[f-q]*) group=protocols-2 ;;
    protocols/*) group=protocols-3 ;;
    scenarios/* | tests/embedding/* | tests/plugin/* | *_fuzzer.cpp) group=$1 ;;
    tests/controls/plugin/twin.cpp) group=$1 ;; # Two plugins have the same entry point.
    tools/http/unsupported/*) group=$1 ;; # It replaces the real client.
    tests/support/paths.cpp) group=$1 ;; # Its SEEDBED_PLUGIN is a path, not the public macro.
    tests/cli/* | tests/install/* | tests/pages/* | tests/report/*) group=command-tests ;;
    tests/protocols/* | tests/servers/*) group=protocol-tests ;;
    *) group=${1%%/*} ;;
  esac
}

# check FILE...: a unit that was clean is not checked again until it, one of its headers, the
# configuration or clang-tidy changes.
check() {
  local first=$1 others=() file key mark found output
  for file in "${@:2}"; do others+=(-include "$file"); done
  key=$({
    clang-tidy-22 --version | head -n 1 && clang-tidy-22 --dump-config "$first" -- && echo "${flags[*]} $*"
    clang++-22 -E -C "${flags[@]}" "${others[@]}" "$first"
  } 2>/dev/null | sha256sum)
  mark=$cache/${key%% *}
  if [[ -e $mark ]]; then return 0; fi
  output=$(clang-tidy-22 --quiet --checks=-bugprone-suspicious-include --header-filter="$(IFS='|' && echo "$*")" \
    "$first" -- "${flags[@]}" "${others[@]}" 2>/dev/null)
  found=$?
  if ((found != 0 && $# > 1)) && [[ $output == *clang-diagnostic-error* ]]; then
    echo "lint: checking $# files in halves, because of: $(grep -m 1 clang-diagnostic-error <<<"$output")" >&2
    check "${@:1:$# / 2}"
    found=$?
    check "${@:$# / 2 + 1}" || found=1
  elif ((found != 0)); then
    echo "$output"
  fi
  ((found == 0)) && : >"$mark"
}

declare -A sources headers
while read -r file; do
  [[ -n $file ]] || continue
  group_of "$file"
  if [[ $file == *.h ]]; then headers[$group]+=" $file"; else sources[$group]+=" $file"; fi
done

failed=$(mktemp)
trap 'rm -f "$failed"' EXIT
for group in $(printf '%s\n' "${!sources[@]}" "${!headers[@]}" | sort -u); do
  while (($(jobs -pr | wc -l) >= $(getconf _NPROCESSORS_ONLN))); do wait -n; done
  # shellcheck disable=SC2086 # These are lists of files.
  { check ${sources[$group]-} ${headers[$group]-} || echo "$group" >>"$failed"; } &
done
wait
[[ ! -s $failed ]]
