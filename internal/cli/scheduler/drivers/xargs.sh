#!/usr/bin/env bash
# Runs the tasks of mc shard on this machine, JOBS at once:
#   JOBS=4 bash drive.sh RUN [flags of mc shard next]
# JOBS times --task-workers must not exceed the CPU count, JOBS times --task-memory must fit in memory.
# If this script is killed, repeat the command to resume; this is safe while tasks are running.
set -uo pipefail
run=$1 before='' rounds=0
shift
while tasks=$(mc shard next --run "$run" "$@") || exit; [[ -n $tasks ]]; do
	[[ $tasks == "$before" ]] || rounds=0
	before=$tasks
	if ((++rounds > 5)); then printf 'mc: no progress in 5 rounds:\n%s\n' "$tasks" >&2; exit 1; fi
	if ((rounds > 1)); then sleep $((${MC_BACKOFF:-5} << (rounds - 2))); fi # NFS can hide reports for 60 s
	# The inner sh keeps a task that is killed from ending xargs.
	# shellcheck disable=SC2016 # the inner sh expands $1
	printf '%s\n' "$tasks" | tr '\n' '\0' | xargs -0 -n 1 -P "${JOBS:-2}" sh -c 'sh -c "$1" || false' sh
done
