# Tests of alerts.yml, for "promtool test rules". test/cluster/monitoring.bats runs them.
rule_files:
  - alerts.yml
evaluation_interval: 1m

tests:
  - name: a sound cluster, a standby worker and a new cluster without a backup raise no alert
    interval: 1m
    input_series:
      - { series: 'up{job="maitred",instance="db1"}', values: 1+0x120 }
      - { series: 'up{job="other",instance="db1"}', values: 0+0x120 }
      - { series: 'maitred_turns_total{instance="db1"}', values: 0+1000x120 }
      - { series: 'maitred_time_seconds{instance="db1"}', values: 2+60x120 }
      - { series: 'maitred_backup_recorded{instance="db1"}', values: 0+0x120 }
      - { series: 'maitred_disk_room_bytes{instance="db1"}', values: 9000000-1000x120 }
      - { series: 'maitred_calls_total{instance="db1"}', values: 0+1000x120 }
      - { series: 'maitred_calls_busy_total{instance="db1"}', values: 0+10x120 }
      - { series: 'maitred_service_failures_total{instance="db1"}', values: 0+0x120 }
      - { series: 'maitred_call_duration_seconds_bucket{kind="write",le="1"}', values: 0+95x120 }
      - { series: 'maitred_call_duration_seconds_bucket{kind="write",le="+Inf"}', values: 0+100x120 }
      - { series: 'maitred_problem{kind="replicas_behind",severity="warning",node="2"}', values: _x110 1+0x5 stale }
      - { series: 'maitre_gateway_nodes_connected{instance="web1"}', values: 1+0x120 }
      - { series: 'maitre_gateway_requests_total{instance="web1",code="2xx"}', values: 0+100x120 }
      - { series: 'maitre_gateway_requests_total{instance="web1",code="5xx"}', values: 0+1x120 }
      - { series: 'maitre_worker_ready{instance="web2"}', values: 1+0x120 }
      - { series: 'maitre_worker_active{instance="web2"}', values: 0+0x120 }
      - { series: 'maitre_worker_tasks_failing{instance="web1",kind="webhook"}', values: 3+0x120 }
      - { series: 'maitre_worker_attempts_total{instance="web1",kind="webhook",result="done"}', values: 0+5x120 }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing"}[2h])', eval_time: 2h, exp_samples: [] }

  - name: a problem that every node reports is one alert, which names the machine
    interval: 1m
    input_series:
      - { series: 'maitred_problem{instance="db1",kind="disk_full",severity="error",node="3",machine="db3"}', values: 1+0x20 }
      - { series: 'maitred_problem{instance="db2",kind="disk_full",severity="error",node="3",machine="db3"}', values: 1+0x20 }
      - { series: 'maitred_problem{instance="db1",kind="backup_old",severity="warning"}', values: 1+0x20 }
    alert_rule_test:
      - alertname: MaitredError
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: critical, kind: disk_full, node: "3", machine: db3 }
            exp_annotations:
              summary: disk_full on node 3 (db3)
              description: Run "maitre cluster status", which says what to do.
      - { alertname: MaitredWarning, eval_time: 9m }
      - alertname: MaitredWarning
        eval_time: 11m
        exp_alerts:
          - exp_labels: { severity: warning, kind: backup_old }
            exp_annotations:
              summary: backup_old
              description: Run "maitre cluster status", which says what to do.

  - name: each of the other rules fires on its fault
    interval: 1m
    input_series:
      - { series: 'up{job="maitre-worker",instance="web1"}', values: 0+0x90 }
      - { series: 'maitred_turns_total{instance="db1"}', values: 5+0x90 }
      - { series: 'maitred_time_seconds{instance="db2"}', values: 600+60x90 }
      - { series: 'maitre_gateway_time_seconds{instance="web1"}', values: 45+60x90 }
      - { series: 'maitre_worker_time_seconds{instance="web2"}', values: 45+60x90 }
      - { series: 'maitred_disk_room_bytes{instance="db1"}', values: 900000-1000x90 }
      - { series: 'maitred_calls_total{instance="db1"}', values: 0+1000x90 }
      - { series: 'maitred_calls_busy_total{instance="db1"}', values: 0+100x90 }
      - { series: 'maitred_service_failures_total{instance="db1"}', values: 0+0x60 1+0x29 }
      - { series: 'maitred_call_duration_seconds_bucket{kind="write",le="1"}', values: 0+80x90 }
      - { series: 'maitred_call_duration_seconds_bucket{kind="write",le="2.5"}', values: 0+100x90 }
      - { series: 'maitred_call_duration_seconds_bucket{kind="write",le="+Inf"}', values: 0+100x90 }
      - { series: 'maitre_gateway_nodes_connected{instance="web1"}', values: 0+0x90 }
      - { series: 'maitre_gateway_requests_total{instance="web1",code="2xx"}', values: 0+90x90 }
      - { series: 'maitre_gateway_requests_total{instance="web1",code="5xx"}', values: 0+10x90 }
      - { series: 'maitre_worker_ready{instance="web2"}', values: 0+0x90 }
      - { series: 'maitre_worker_tasks_failing{instance="web1",kind="mail"}', values: 3+0x90 }
      - { series: 'maitre_worker_attempts_total{instance="web1",kind="mail",result="done"}', values: 7+0x90 }
      - { series: 'maitre_worker_attempts_total{instance="web1",kind="mail",result="abandoned"}', values: 0+0x60 1+0x29 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 80m
        exp_samples:
          - { labels: '{alertname="MaitredTargetDown"}', value: 1 }
          - { labels: '{alertname="MaitredNodeStuck"}', value: 1 }
          - { labels: '{alertname="MaitredClockDiffers"}', value: 3 }
          - { labels: '{alertname="MaitredDiskFillingUp"}', value: 1 }
          - { labels: '{alertname="MaitredWritesSlow"}', value: 1 }
          - { labels: '{alertname="MaitredOverloaded"}', value: 1 }
          - { labels: '{alertname="MaitredServiceFailure"}', value: 1 }
          - { labels: '{alertname="MaitreGatewayDisconnected"}', value: 1 }
          - { labels: '{alertname="MaitreGatewayErrors"}', value: 1 }
          - { labels: '{alertname="MaitreWorkerNotReady"}', value: 1 }
          - { labels: '{alertname="MaitreWorkerFailing"}', value: 1 }
          - { labels: '{alertname="MaitreWorkerAbandonedTasks"}', value: 1 }

  - name: a cluster that has no backup after a day raises an alert
    interval: 4m
    input_series:
      - { series: 'maitred_backup_recorded{instance="db1"}', values: 0+0x370 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 24h10m
        exp_samples:
          - { labels: '{alertname="MaitredNoBackup"}', value: 1 }
