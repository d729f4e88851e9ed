# Prometheus alert rules for maitred. client/manual/operators/monitoring.md explains them, and alerts_test.yml tests them.
#
# They expect the jobs maitred, maitre-gateway and maitre-worker, as in prometheus.yml. If one Prometheus watches
# several clusters, give each cluster's targets a label named cluster.
#
# The nodes diagnose the cluster themselves, and every node reports every problem as maitred_problem. The first two rules
# pass that diagnosis on, once for each problem. The others cover what a node cannot know.
# The comment line above each rule is its description in the manual.
groups:
  - name: maitred
    rules:
      # A problem has been an error for a minute. Its labels are `kind`, `node` and `machine`.
      - alert: MaitredError
        expr: max by (cluster, kind, node, machine) (maitred_problem{severity="error"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.kind }}{{ with $labels.node }} on node {{ . }}{{ end }}{{ with $labels.machine }} ({{ . }}){{ end }}"
          description: Run "maitre cluster status", which says what to do.

      # A problem has been a warning for 10 minutes.
      - alert: MaitredWarning
        expr: max by (cluster, kind, node, machine) (maitred_problem{severity="warning"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.kind }}{{ with $labels.node }} on node {{ . }}{{ end }}{{ with $labels.machine }} ({{ . }}){{ end }}"
          description: Run "maitre cluster status", which says what to do.

      # A node, gateway or worker does not answer Prometheus.
      - alert: MaitredTargetDown
        expr: up{job=~"maitred|maitre-gateway|maitre-worker"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} does not answer"
          description: Start it with systemctl, and read its log output with journalctl.

      # A node answers, but its main loop does not run.
      - alert: MaitredNodeStuck
        expr: changes(maitred_turns_total[2m]) == 0 and count_over_time(maitred_turns_total[2m]) > 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The main loop of the node at {{ $labels.instance }} is stuck
          description: Look for disk errors with dmesg, and restart the node.

      # A machine's clock is 30 seconds away from Prometheus' clock. This also finds a cluster whose clocks are all wrong.
      - alert: MaitredClockDiffers
        expr: >
          abs(maitred_time_seconds - timestamp(maitred_time_seconds)) > 30
          or abs(maitre_gateway_time_seconds - timestamp(maitre_gateway_time_seconds)) > 30
          or abs(maitre_worker_time_seconds - timestamp(maitre_worker_time_seconds)) > 30
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The clock of {{ $labels.instance }} differs from Prometheus' clock
          description: Check both machines with timedatectl, and turn on NTP.

      # The cluster has run for a day and has never been backed up.
      - alert: MaitredNoBackup
        expr: max by (cluster) (maitred_backup_recorded) == 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: The cluster has never been backed up
          description: Set up backups as client/manual/operators/backups.md describes.

      # At the rate of the last 6 hours, a disk is full within a day.
      - alert: MaitredDiskFillingUp
        expr: predict_linear(maitred_disk_room_bytes[6h], 24 * 3600) < 0 and maitred_disk_room_bytes > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The disk of {{ $labels.instance }} will be full within a day
          description: See "Freeing disk space" in client/manual/operators/trouble.md.

      # More than one write in ten takes over a second.
      - alert: MaitredWritesSlow
        expr: >
          histogram_quantile(0.9, sum by (cluster, le) (rate(maitred_call_duration_seconds_bucket{kind="write"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than one write in ten takes over a second
          description: Run "maitre cluster status", and look at the disks, the load and the network on the dashboard.

      # A node refuses more than 5% of its calls as too many.
      - alert: MaitredOverloaded
        expr: rate(maitred_calls_busy_total[5m]) > 0.05 * rate(maitred_calls_total[5m])
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The node at {{ $labels.instance }} refuses more than 5% of its calls as too many
          description: See NODE_BUSY and RATE_LIMIT in client/manual/operators/trouble.md.

      # A request hit a bug.
      - alert: MaitredServiceFailure
        expr: increase(maitred_service_failures_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: A request hit a bug on {{ $labels.instance }}
          description: Run "maitre cluster support-bundle", and report it. See client/manual/operators/failures.md.

  - name: maitre-gateway
    rules:
      # A gateway reaches no node.
      - alert: MaitreGatewayDisconnected
        expr: maitre_gateway_nodes_connected == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The gateway at {{ $labels.instance }} reaches no node
          description: See NO_NODE in client/manual/operators/trouble.md.

      # More than 5% of a gateway's answers have a status of 500 or higher.
      - alert: MaitreGatewayErrors
        expr: >
          sum without (code) (rate(maitre_gateway_requests_total{code="5xx"}[5m]))
          > 0.05 * sum without (code) (rate(maitre_gateway_requests_total[5m]))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: More than 5% of the requests to {{ $labels.instance }} fail
          description: Run "maitre cluster status". The gateway's log output has the reason codes.

  - name: maitre-worker
    rules:
      # A worker cannot reach the cluster, or its key is refused.
      - alert: MaitreWorkerNotReady
        expr: maitre_worker_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The cluster does not answer the worker at {{ $labels.instance }}, or refuses its key
          description: Read "journalctl -u maitre-worker".

      # Tasks of one kind fail, and none has succeeded for 45 minutes.
      - alert: MaitreWorkerFailing
        expr: >
          sum by (cluster, kind) (maitre_worker_tasks_failing) > 0
          unless sum by (cluster, kind) (increase(maitre_worker_attempts_total{result="done"}[15m])) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Tasks of the kind {{ $labels.kind }} fail, and none succeeds
          description: Run "maitre work list" for the errors, and "maitre-worker --check".

      # The worker has given up on a task.
      - alert: MaitreWorkerAbandonedTasks
        expr: >
          sum by (cluster, kind) (increase(maitre_worker_attempts_total{result="abandoned"}[1h])) > 0
          or sum by (cluster, kind) (increase(maitre_worker_tasks_overflowed_total[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: Tasks of the kind {{ $labels.kind }} were abandoned
          description: Run "maitre work list --dead", and then "maitre work retry".
