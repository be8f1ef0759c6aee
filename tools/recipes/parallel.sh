#!/usr/bin/env bash
# Runs a sweep on the hosts or CPUs available to GNU parallel, and merges the results into one file.
#
#   tools/recipes/parallel.sh SHARDS OUT.db SCENARIO... [options of seedbed sweep]
#   PARALLEL='--sshloginfile hosts --workdir .' tools/recipes/parallel.sh 64 night.db scenarios/raft/*.yaml --seeds 1..1000000
#
# Each shard writes its own database, OUT.db.I. Running the script again resumes the shards, optionally
# with more seeds, and rebuilds OUT.db. With several hosts, the checkout and the databases must be
# on a shared file system. --json, --junit, --summary and --report describe the
# whole sweep.
# The program is $SEEDBED, or else that of this checkout or installation, or else seedbed on the PATH.
# Exit: the exit code of `seedbed merge`, which covers all seeds, or 4 if a shard did not run.
set -eu

[ $# -ge 3 ] || { sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
shards=$1 out=$2
shift 2
here=$(dirname -- "$(readlink -f -- "$0")")
seedbed=${SEEDBED:-$(PATH=$here/..:$here/../../../../bin:$PATH command -v seedbed)} ||
  { echo 'seedbed is not on the PATH; add it, or set SEEDBED to the program' >&2 && exit 4; }

# OUT.db is replaced only if it still has the checksum that this script recorded for it.
checksum=$out-cksum
is_ours() { [ "$(cksum <"$out")" = "$(cat -- "$checksum" 2>/dev/null)" ]; }
if [ -L "$out" ] || { [ -e "$out" ] && ! is_ours; }; then
  echo "$out: was not written by this script, or has been modified; move or delete it" >&2 && exit 2
fi
mkdir -p -- "$(dirname -- "$out")"

for_shards=() for_merge=()
while [ $# -gt 0 ]; do
  case $1 in
    --junit | --summary | --report) for_merge+=("$1" "${2:?$1 needs a file}") && shift ;;
    --junit=* | --summary=* | --report=* | --json) for_merge+=("$1") ;;
    *) for_shards+=("$1") ;;
  esac
  shift
done

# A shard of which seeds fail ends with 1, one that is undecided with 3: merge says so for all.
run_shard='unset GITHUB_STEP_SUMMARY
"$1" sweep --shard "$2" --jobs 1 --resume --out "$3" "${@:4}" >/dev/null
code=$?; [ $code -eq 0 ] || [ $code -eq 1 ] || [ $code -eq 3 ]'
parallel --quote bash -c "$run_shard" shard "$seedbed" "{}/$shards" "$out.{}" "${for_shards[@]}" \
  ::: $(seq "$shards") >&2 || { echo "some shards did not run" >&2 && exit 4; }

for i in $(seq "$shards"); do for_merge+=("$out.$i"); done
if [ -e "$out" ]; then is_ours && rm -- "$out" || exit 2; fi
code=0
"$seedbed" merge "$out" "${for_merge[@]}" || code=$?
if [ -e "$out" ]; then cksum <"$out" >"$checksum"; fi
exit $code
