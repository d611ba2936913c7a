#!/bin/sh
# Checks a range of seeds in 16 shards, as a Slurm job array. `lamplight` must be on PATH on every node, and the working
# directory must be shared.
#
#   job=$(sbatch --parsable --wait check-array.sbatch raft --seeds 0..1000000)
#   lamplight merge check-$job-*.json
#
# To run only shard 5 again, add --array=5 and set SHARDS=16. Pass the new file to `merge` with the others.

#SBATCH --job-name=lamplight-check
#SBATCH --array=0-15
#SBATCH --cpus-per-task=2
#SBATCH --time=04:00:00
#SBATCH --output=check-%A-%a.log

shard="$SLURM_ARRAY_TASK_ID/${SHARDS:-$SLURM_ARRAY_TASK_COUNT}"
# Exit status 1 is a violation. That is a result, not a failure of the task.
lamplight check "$@" --shard "$shard" --json > "check-$SLURM_ARRAY_JOB_ID-$SLURM_ARRAY_TASK_ID.json" || { status=$?; test $status -eq 1 || exit $status; }
