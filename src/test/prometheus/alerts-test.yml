# The rules of conf/alerts.yml on series that move to another instance or have gaps. There is one sample a minute, and "stale" is a failed scrape.
# Each test counts the evaluations at which an alert fires, so that it notices an interruption at any time.
rule_files: [../../../conf/alerts.yml]
evaluation_interval: 1m
tests:
  - name: a stalled group moves to another coordinator, and recovers at minute 30
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: 1x60}
      - {series: 'up{job="millrace",instance="b"}', values: 1x60}
      - {series: 'millrace_group_alerts{instance="a",kind="group_stalled"}', values: 1x9 0x50}
      - {series: 'millrace_group_alerts{instance="b",kind="group_stalled"}', values: 0x11 1x17 0x30}
    promql_expr_test:
      - {eval_time: 60m, expr: &fired 'sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[2h]))', exp_samples: [{labels: '{alertname="GroupIsStalled"}', value: 33}]}

  - name: the coordinator of a stalled group is not scraped from minute 10 to 39, and then has no alert
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: 1x9 0x29 1x20}
      - {series: 'up{job="millrace",instance="b"}', values: 1x60}
      - {series: 'kafka_controller_kafkacontroller_activebrokercount{instance="b"}', values: 2x60}
      - {series: 'millrace_group_alerts{instance="a",kind="group_stalled"}', values: 1x9 stale _x29 0x20}
      - {series: 'millrace_group_alerts{instance="b",kind="group_stalled"}', values: 0x60}
    promql_expr_test:
      - {eval_time: 60m, expr: *fired, exp_samples: [{labels: '{alertname="GroupIsStalled"}', value: 43}, {labels: '{alertname="NodeIsDown"}', value: 29}]}

  - name: a broker stays down and is fenced, and the group recovers on the other at minute 20
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: 1x9 0x50}
      - {series: 'up{job="millrace",instance="b"}', values: 1x60}
      - {series: 'kafka_controller_kafkacontroller_activebrokercount{instance="b"}', values: 2x9 1x50}
      - {series: 'millrace_group_alerts{instance="a",kind="group_stalled"}', values: 1x9 stale}
      - {series: 'millrace_group_alerts{instance="b",kind="group_stalled"}', values: 0x10 1x8 0x40}
    promql_expr_test:
      - {eval_time: 60m, expr: *fired, exp_samples: [{labels: '{alertname="GroupIsStalled"}', value: 23}, {labels: '{alertname="NodeIsDown"}', value: 50}]}

  - name: the partition of a coordinator is offline from minute 10 to 39
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: 1x60}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{instance="a"}', values: 0x9 1x29 0x20}
      - {series: 'millrace_group_alerts{instance="a",kind="poison"}', values: 1x9 0x50}
    promql_expr_test:
      - {eval_time: 60m, expr: *fired, exp_samples: [{labels: '{alertname="PoisonMessage"}', value: 43}, {labels: '{alertname="PartitionsWithoutLeader"}', value: 32}]}

  - name: the only broker is no target from minute 10 to 39, and its problems end at minute 50
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: &one 1x9 stale _x29 1x20}
      - {series: 'kafka_controller_kafkacontroller_activebrokercount{instance="a"}', values: *one}
      - {series: 'millrace_disk_producers_slowed{instance="a",directory="/data"}', values: &problem 2x9 stale _x29 2x9 0x10}
      - {series: 'millrace_backup_overdue{instance="a"}', values: 1x9 stale _x29 1x9 0x10}
      - {series: 'millrace_group_alerts{instance="a",kind="unassigned_partitions"}', values: *problem}
      - {series: 'kafka_server_replicamanager_offlinereplicacount{instance="a"}', values: *problem}
      - {series: 'millrace_certificate_remaining_seconds{job="millrace",instance="a",port="http"}', values: -1x9 stale _x29 -1x9 9000000x10}
      - {series: 'millrace_api_token_remaining_seconds{instance="a",token="mailer"}', values: -1x9 stale _x29 -1x9 stale}
      - {series: 'millrace_api_token_validity_seconds{instance="a",token="mailer"}', values: 86400x9 stale _x29 86400x9 stale}
    promql_expr_test:
      - eval_time: 60m
        expr: *fired
        exp_samples:
          - {labels: '{alertname="DiskRefusesProducers"}', value: 52}
          - {labels: '{alertname="BackupOverdue"}', value: 47}
          - {labels: '{alertname="GroupIsStopped"}', value: 53}
          - {labels: '{alertname="ReplicasNotServed"}', value: 48}
          - {labels: '{alertname="CertificateExpired"}', value: 52}
          - {labels: '{alertname="TokenExpired"}', value: 53}

  - name: a broker that is down is removed from the targets at minute 10
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: 0x9 stale}
    promql_expr_test:
      - {eval_time: 65m, expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: [{labels: '{alertname="NodeIsDown"}', value: 1}]}
      - {eval_time: 75m, expr: *firing, exp_samples: []}

  - name: a DLQ with old records moves, and has a gap
    interval: 1m
    input_series:
      - {series: 'millrace_dlq_unresolved_records{instance="a",topic="dlq"}', values: 5x69 stale}
      - {series: 'millrace_dlq_unresolved_records{instance="b",topic="dlq"}', values: _x71 5x3 stale _x9 5x60}
    promql_expr_test:
      - {eval_time: 145m, expr: 'count_over_time(ALERTS[80m])', exp_samples: []}

  - name: a DLQ grows at minute 10, and moves at minute 20
    interval: 1m
    input_series:
      - {series: 'millrace_dlq_unresolved_records{instance="a",topic="dlq"}', values: 0x9 5x9 stale}
      - {series: 'millrace_dlq_unresolved_records{instance="b",topic="dlq"}', values: _x21 5x60}
    promql_expr_test:
      - {eval_time: 80m, expr: 'count_over_time(ALERTS[2h])', exp_samples: [{labels: '{alertname="FailedJobsGrowing",alertstate="firing",severity="warning",topic="dlq"}', value: 63}]}

  - name: the health of two groups is unknown from minute 10 to 29, and only one was behind before
    interval: 1m
    input_series:
      - {series: 'kafka_consumergroup_lag_sum{instance="a",consumergroup="slow",topic="t"}', values: 20000x9 stale}
      - {series: 'kafka_consumergroup_lag_sum{instance="b",consumergroup="slow",topic="t"}', values: _x30 20000x9 0x20}
      - {series: 'millrace_group_health{instance="b",consumergroup="slow",health="unknown"}', values: &unknown _x10 1x19 stale}
      - {series: 'kafka_consumergroup_lag_sum{instance="b",consumergroup="fast",topic="t"}', values: 20000x60}
      - {series: 'millrace_group_health{instance="b",consumergroup="fast",health="unknown"}', values: *unknown}
      - {series: 'millrace_group_health{instance="b",consumergroup="fast",health="keeping_up"}', values: 1x9 stale _x19 1x30}
    promql_expr_test:
      - {eval_time: 60m, expr: *fired, exp_samples: [{labels: '{alertname="GroupIsBehind"}', value: 38}]}

  - name: a restart at minute 10 resets what a broker has counted
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="millrace",instance="a"}', values: 0x9 600x100}
      - {series: 'millrace_group_alerts{instance="a",kind="delivery-limit"}', values: 1x9 0x100}
      - {series: 'millrace_remote_store_away_seconds{instance="a"}', values: 600+60x9 10+60x19 0x80}
    promql_expr_test:
      - {eval_time: 60m, expr: *fired, exp_samples: [{labels: '{alertname="DeliveryLimitReached"}', value: 61}, {labels: '{alertname="ObjectStoreIsAway"}', value: 32}]}
      - {eval_time: 80m, expr: *firing, exp_samples: []}

  - name: a failover of the controller raises nothing
    interval: 1m
    input_series:
      - {series: 'up{job="millrace",instance="a"}', values: 1x9 0 1x20}
      - {series: 'up{job="millrace",instance="b"}', values: 1x30}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{instance="a"}', values: 1x9 stale 0x20}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{instance="b"}', values: 0x10 1x20}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{instance="b"}', values: 0x9 7x1 0x20}
      - {series: 'kafka_server_brokertopicmetrics_failedproducerequests_total{instance="b"}', values: 0x9 20 30x20}
    promql_expr_test:
      - {eval_time: 30m, expr: *fired, exp_samples: []}
