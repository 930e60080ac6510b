#!/usr/bin/env bash
# Runs the tasks of mc shard on Kubernetes 1.29 or later, an indexed Job per round:
#   IMAGE=mc:1 CLAIM=runs CPU=2 MEMORY=5Gi bash drive.sh /runs/1 --task-workers 2 --task-memory 4GiB [mc shard next flags]
# It runs where the ReadWriteMany volume of CLAIM is mounted as in the pods, at the directory that RUN is
# in, and needs kubectl. IMAGE has sh, sed and mc (packaging/Containerfile). CPU = --task-workers; MEMORY =
# --task-memory plus 20%. If this script is killed, repeat the command to resume.
# If the program has another name in the image than on this machine, add --program NAME.
set -uo pipefail
: "${IMAGE:?}" "${CLAIM:?}"
run=$1 before='' rounds=0 tasks=$1.tasks
shift
yaml() { printf "'%s'" "${1//\'/\'\'}"; }
while lines=$(mc shard next --run "$run" "$@") || exit; [[ -n $lines ]]; do
	[[ $lines == "$before" ]] || rounds=0
	before=$lines
	if ((++rounds > 5)); then printf 'mc: no progress in 5 rounds:\n%s\n' "$lines" >&2; exit 1; fi
	if ((rounds > 1)); then sleep $((${MC_BACKOFF:-5} << (rounds - 2))); fi # NFS can hide reports for 60 s
	printf '%s\n' "$lines" >"$tasks.new" && mv "$tasks.new" "$tasks"
	job=$(kubectl create -o name -f - <<-JOB
		{apiVersion: batch/v1, kind: Job, metadata: {generateName: mc-}, spec: {
		  completionMode: Indexed, completions: $(wc -l <"$tasks"), parallelism: ${JOBS:-100},
		  backoffLimitPerIndex: 3, ttlSecondsAfterFinished: 3600, template: {spec: {restartPolicy: Never,
		  volumes: [{name: runs, persistentVolumeClaim: {claimName: $(yaml "$CLAIM")}}],
		  containers: [{name: mc, image: $(yaml "$IMAGE"), env: [{name: TASKS, value: $(yaml "$tasks")}],
		    volumeMounts: [{name: runs, mountPath: $(yaml "$(dirname "$run")")}],
		    resources: {requests: {cpu: $(yaml "${CPU:-1}")}, limits: {memory: $(yaml "${MEMORY:-3Gi}")}},
		    command: [sh, -c, 'sh -c "\$(sed -n "\$((JOB_COMPLETION_INDEX + 1))p" "\$TASKS")"']}]}}}}
		JOB
	)
	while is=$(kubectl get "$job" -o 'jsonpath={.status.conditions[*].type}') && ! grep -Eqw 'Complete|Failed' <<<"$is"; do
		sleep 2
	done
	if [[ $is == *Failed* ]]; then
		kubectl get pods -l "job-name=${job##*/}" --field-selector status.phase=Failed >&2
		kubectl logs -l "job-name=${job##*/}" --prefix --tail 20 --ignore-errors >&2
	fi
done
