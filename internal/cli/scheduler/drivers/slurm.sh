#!/usr/bin/env bash
# Runs the tasks of mc shard on Slurm, an array of jobs per round:
#   OPTIONS='--cpus-per-task=2 --mem=5G' bash drive.sh RUN --task-workers 2 --task-memory 4GiB [mc shard next flags]
# --cpus-per-task = --task-workers, --mem = --task-memory plus 20%. All nodes see RUN, and the
# file RUN.tasks beside it, under one path. If this script is killed, repeat the command to resume.
set -uo pipefail
run=$1 before='' rounds=0
export TASKS=$run.tasks
shift
while tasks=$(mc shard next --run "$run" "$@") || exit; [[ -n $tasks ]]; do
	[[ $tasks == "$before" ]] || rounds=0
	before=$tasks
	if ((++rounds > 5)); then printf 'mc: no progress in 5 rounds:\n%s\n' "$tasks" >&2; exit 1; fi
	if ((rounds > 1)); then sleep $((${MC_BACKOFF:-5} << (rounds - 2))); fi # NFS can hide reports for 60 s
	printf '%s\n' "$tasks" | head -n 1000 >"$TASKS.new" && mv "$TASKS.new" "$TASKS" # 1001 is Slurm's MaxArraySize
	logs=$(mktemp -d "$run.logs.XXXXXX") || exit
	# shellcheck disable=SC2086,SC2016 # options are words; the line is read where the job runs
	sbatch --wait --array="1-$(wc -l <"$TASKS" | tr -d ' ')" --output="${logs//%/%%}/%a.log" ${OPTIONS:-} \
		--wrap 'sh -c "$(sed -n "${SLURM_ARRAY_TASK_ID}p" "$TASKS")"' || cat "$logs"/*.log >&2
	rm -rf "$logs"
done
