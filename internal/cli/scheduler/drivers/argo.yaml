# Runs the tasks of a run on Argo Workflows: argo submit drive.yaml -p run=/runs/1 -p next='flags of mc shard next'
# Set the image (packaging/Containerfile), the ReadWriteMany claim and its mount path. In resources, set the
# processors (= --task-workers) and the memory (= --task-memory plus 20%) of a task.
# If next fails, the workflow fails and the log has the cause. If it is stopped, repeat the command to resume.
# The template "next" must call the program by the name that it has in the image.
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata: {generateName: mc-}
spec:
  entrypoint: loop
  arguments: {parameters: [{name: run}, {name: next, value: ""}, {name: image, value: "mc:1"}]}
  volumes: [{name: runs, persistentVolumeClaim: {claimName: runs}}]
  templates:
  - name: loop # Argo limits recursion to a depth of 100, so each call does 20 rounds
    steps:
    - [{name: a, template: five-rounds}]
    - [{name: b, template: five-rounds}]
    - [{name: c, template: five-rounds}]
    - [{name: d, template: five-rounds}]
    - [{name: left, template: left}]
    - [{name: again, template: loop, when: "{{steps.left.outputs.result}} > 0"}]
  - name: five-rounds
    steps:
    - [{name: a, template: round}]
    - [{name: b, template: round}]
    - [{name: c, template: round}]
    - [{name: d, template: round}]
    - [{name: e, template: round}]
  - name: round
    steps:
    - - {name: next, template: next}
    - - {name: do, template: do, continueOn: {failed: true, error: true},
         arguments: {parameters: [{name: line, value: "{{item}}"}]},
         withSequence: {start: "1", count: "{{steps.next.outputs.result}}"}}
  - name: next # writes the tasks to RUN.tasks and prints their number; RUN.same counts rounds without progress
    script:
      image: "{{workflow.parameters.image}}"
      command: [sh]
      env: &env [{name: RUN, value: "{{workflow.parameters.run}}"}]
      volumeMounts: &mounts [{name: runs, mountPath: /runs}]
      resources: &resources {requests: {cpu: "2"}, limits: {memory: 5Gi}}
      source: |
        mc shard next --run "$RUN" {{workflow.parameters.next}} >"$RUN.new" || exit
        if [ -s "$RUN.new" ] && cmp -s "$RUN.new" "$RUN.tasks"; then echo >>"$RUN.same"; else : >"$RUN.same"; fi
        mv "$RUN.new" "$RUN.tasks"
        same=$(wc -l <"$RUN.same")
        if [ "$same" -ge 5 ]; then
          { echo "mc: no progress in 5 rounds:"; cat "$RUN.tasks" "$RUN.error"; } >&2
          rm -f "$RUN.same" "$RUN.tasks" "$RUN.error"
          exit 1
        fi
        if [ "$same" -gt 0 ]; then sleep $((${MC_BACKOFF:-5} << (same - 1))); fi # NFS can hide reports for 60 s
        wc -l <"$RUN.tasks"
  - name: do
    inputs: {parameters: [{name: line}]}
    retryStrategy: {limit: "3", retryPolicy: Always}
    script:
      image: "{{workflow.parameters.image}}"
      command: [sh]
      env: *env
      volumeMounts: *mounts
      resources: *resources
      source: |
        output=$(sh -c "$(sed -n "{{inputs.parameters.line}}p" "$RUN.tasks")" 2>&1) && exit
        printf 'exit code %s: %s\n' "$?" "$output" | tee "$RUN.error" >&2
        exit 1
  - name: left
    script:
      image: "{{workflow.parameters.image}}"
      command: [sh]
      env: *env
      volumeMounts: *mounts
      source: wc -l <"$RUN.tasks"
