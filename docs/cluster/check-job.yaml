# Checks a million seeds in 16 shards, as a Kubernetes Indexed Job. CHECKING.md says how to build the image, wait for the Job
# and merge its reports.
apiVersion: batch/v1
kind: Job
metadata:
  name: lamplight-check
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 8
  backoffLimit: 8
  podFailurePolicy:
    rules:
      # Exit status 2 is invalid input, which no retry can correct.
      - action: FailJob
        onExitCodes: { containerName: check, operator: In, values: [2] }
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: check
          # Built from the Dockerfile in the repository's root. Add your registry to the name.
          image: lamplight:0.5.0
          env:
            - { name: CHECK, value: "raft --seeds 0..1000000" }
            # The same number as `completions`.
            - { name: SHARDS, value: "16" }
          command: [sh, -c]
          # Exit status 1 is a violation. That is a result, so the pod must not be retried. Any other status is passed on.
          args:
            - lamplight check $CHECK --shard "$JOB_COMPLETION_INDEX/$SHARDS" --json || { status=$?; test $status -eq 1 || exit $status; }
          resources:
            requests: { cpu: "2", memory: 1Gi }
            limits: { cpu: "2", memory: 2Gi }
