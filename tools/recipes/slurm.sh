#!/bin/sh
# Runs a sweep as a Slurm job array. Each task runs one shard and reads its index from SLURM_ARRAY_TASK_ID.
#
#   sbatch --array=1-64 tools/recipes/slurm.sh results/night scenarios/raft/*.yaml --seeds 1..1000000 --shards 64
#   tools/seedbed merge night.db results/night.*.db --junit night.xml      # after the array finishes
#
# Build first (tools/seedbed --version), so that the tasks do not have to. To resume tasks that were
# preempted or timed out, submit the same array again, or only those tasks with --array=7,12. Write to a
# file system that supports locks; otherwise write to $TMPDIR and copy the database at the end.
# The program is $SEEDBED, or else tools/seedbed in the current folder, or else seedbed on the PATH.
#SBATCH --job-name=seedbed
#SBATCH --cpus-per-task=4
#SBATCH --signal=B:TERM@30
set -u

out=$1
shift
mkdir -p -- "$(dirname -- "$out")" || exit
seedbed=${SEEDBED:-$(PATH=tools:$PATH command -v seedbed)} ||
  { echo 'seedbed is not on the PATH; add it, or set SEEDBED to the program' >&2 && exit 4; }
"$seedbed" sweep "$@" --jobs "${SLURM_CPUS_PER_TASK:-1}" --resume \
  --out "$out.$SLURM_ARRAY_TASK_ID.db" &
sweep=$!
trap 'kill $sweep' TERM # Slurm tells this shell alone
wait $sweep
code=$?
if [ $code -eq 143 ]; then wait $sweep; code=$?; fi # the signal ended the first wait
# Seeds that fail are results: the task did its work, and merge judges all of them.
case $code in 0 | 1 | 3) exit 0 ;; *) exit $code ;; esac
