# Prometheus alerting rules for brokers that are scraped as the job "millrace". They need Prometheus 2.42 or later.
# See docs/learn/troubleshooting.md for what to do about each alert. scripts/rules-test tests this file.
#
# An alert ends only when its problem is seen to be gone. The second line of each expression keeps it firing while the brokers that would
# report the problem cannot. keep_firing_for then gives a restarted broker, or a new leader, the time to find it again.
groups:
  - name: millrace
    rules:
      # A broker that is not scraped. One that has not been a target for an hour counts as removed.
      - record: millrace:broker_unknown
        expr: group by (instance) (present_over_time(up{job="millrace"}[1h])) unless on (instance) up{job="millrace"} == 1
      # A broker that is not scraped may lead partitions, unless the controller has fenced it.
      - record: millrace:cluster_unknown
        expr: |
          group(millrace:broker_unknown)
          unless on () (count(up{job="millrace"} == 1) >= (max(kafka_controller_kafkacontroller_activebrokercount) > 0))
          or group(millrace_quorum == 0)
        labels: {cause: brokers}
      # No broker watches the groups and the DLQs of an offline partition.
      - record: millrace:cluster_unknown
        expr: group(kafka_controller_kafkacontroller_offlinepartitionscount > 0)
        labels: {cause: partitions}
      - alert: NodeIsDown
        expr: |
          max by (job, instance) (up{job="millrace"} == 0)
          or (group by (job, instance) (ALERTS{alertname="NodeIsDown",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Broker {{ $labels.instance }} is down, or its /metrics endpoint cannot be scraped.
      - alert: NoQuorum
        expr: |
          min by (instance) (millrace_quorum) == 0
          or (group by (instance) (ALERTS{alertname="NoQuorum",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 15s
        keep_firing_for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No quorum: writes are rejected. Broker {{ $labels.instance }} cannot reach a majority of the brokers."
      - alert: PartitionsWithoutLeader
        expr: |
          sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
          or (group(ALERTS{alertname="PartitionsWithoutLeader",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: Some partitions are offline. They have no leader and cannot be read or written.
      - alert: NotOneController
        expr: |
          sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
          or (group(ALERTS{alertname="NotOneController",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: The number of active controllers is not 1.
      - alert: TooFewInSync
        expr: |
          sum(kafka_server_replicamanager_underminisrpartitioncount) > 0
          or (group(ALERTS{alertname="TooFewInSync",alertstate="firing"}) and on () millrace:cluster_unknown)
        for: 1m
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: Some partitions are below min.insync.replicas and reject acks=all writes.
      - alert: UnderReplicated
        expr: |
          sum(kafka_server_replicamanager_underreplicatedpartitions) > 0
          or (group(ALERTS{alertname="UnderReplicated",alertstate="firing"}) and on () millrace:cluster_unknown)
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Some partitions have been under-replicated for 5 minutes.
      - alert: ReplicasNotServed
        expr: |
          sum(kafka_server_replicamanager_offlinereplicacount) > 0
          or (group(ALERTS{alertname="ReplicasNotServed",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Some replicas are offline. See the log of their broker for the cause.
      - alert: BrokersFenced
        expr: |
          sum(kafka_controller_kafkacontroller_fencedbrokercount) > 0
          or (group(ALERTS{alertname="BrokersFenced",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Some registered brokers are fenced.
      - alert: BrokerDemoted
        expr: |
          max(millrace_demoted_brokers) > 0
          or (group(ALERTS{alertname="BrokerDemoted",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        for: 1m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: A broker is demoted because it delayed writes. Run 'millrace cluster status' for the cause.
      - alert: ProducersFail
        expr: |
          sum(rate(kafka_server_brokertopicmetrics_failedproducerequests_total[3m])) > 0
          or (group(ALERTS{alertname="ProducersFail",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Produce requests are failing.
      - alert: DiskRefusesProducers
        expr: |
          max by (instance, directory) (millrace_disk_producers_slowed) > 1
          or (group by (instance, directory) (ALERTS{alertname="DiskRefusesProducers",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations:
          summary: Free space in {{ $labels.directory }} on {{ $labels.instance }} is below disk.min.free.bytes. Produce requests are rejected.
      - alert: DiskSlowsProducers
        expr: |
          max by (instance, directory) (millrace_disk_producers_slowed) == 1
          or (group by (instance, directory) (ALERTS{alertname="DiskSlowsProducers",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 1m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations:
          summary: Free space in {{ $labels.directory }} on {{ $labels.instance }} is below twice disk.min.free.bytes. Producers are throttled.
      - alert: CompactionFailing
        expr: |
          max by (instance) (millrace_compaction_failing_partitions) > 0
          or (group by (instance) (ALERTS{alertname="CompactionFailing",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 5m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: Log compaction is failing on {{ $labels.instance }}. See the broker log for the partitions and the cause.
      - alert: BackupOverdue
        expr: |
          max by (instance) (millrace_backup_overdue) == 1
          or (group by (instance) (ALERTS{alertname="BackupOverdue",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations:
          summary: The last backup of {{ $labels.instance }} is older than backup.max.age.ms.
      - alert: BackgroundBudgetExhausted
        expr: |
          max by (instance) (rate(millrace_background_paused_seconds_total[30m])) > 0.4
          or (group by (instance) (ALERTS{alertname="BackgroundBudgetExhausted",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 5m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations:
          summary: Background work on {{ $labels.instance }} uses its whole budget. Compaction, uploads and tables can fall behind.
      - alert: GroupIsBehind
        expr: |
          sum by (consumergroup) (kafka_consumergroup_lag_sum{topic!="<other>"}) > 10000 unless on (consumergroup) millrace_group_health{health=~"keeping_up|unknown"}
          or (group by (consumergroup) (ALERTS{alertname="GroupIsBehind",alertstate="firing"}) and on () millrace:cluster_unknown)
          or (group by (consumergroup) (ALERTS{alertname="GroupIsBehind",alertstate="firing"}) and on (consumergroup) millrace_group_health{health="unknown"}
            unless sum by (consumergroup) (kafka_consumergroup_lag_sum{topic!="<other>"}) <= 10000)
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: The lag of consumer group {{ $labels.consumergroup }} exceeds 10,000 records.
      - alert: GroupIsLate
        expr: |
          max by (consumergroup) (kafka_consumergroup_lag_seconds_max) > 3600 unless on (consumergroup) millrace_group_health{health=~"keeping_up|unknown"}
          or (group by (consumergroup) (ALERTS{alertname="GroupIsLate",alertstate="firing"}) and on () millrace:cluster_unknown)
          or (group by (consumergroup) (ALERTS{alertname="GroupIsLate",alertstate="firing"}) and on (consumergroup) millrace_group_health{health="unknown"}
            unless max by (consumergroup) (kafka_consumergroup_lag_seconds_max) <= 3600)
        for: 5m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Consumer group {{ $labels.consumergroup }} has unconsumed records that are more than an hour old.
      - alert: GroupIsFallingBehind
        expr: |
          sum(millrace_group_alerts{kind="group_falling_behind"}) > 0
          or (group(ALERTS{alertname="GroupIsFallingBehind",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: A group is falling behind. It makes progress, but its lag is not shrinking. See millrace_group_health for the group.
      - alert: GroupIsStopped
        expr: |
          sum(millrace_group_alerts{kind="unassigned_partitions"}) > 0
          or (group(ALERTS{alertname="GroupIsStopped",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: A group has partitions without a consumer. See millrace_group_health for the group.
      - alert: GroupIsStalled
        expr: |
          sum(millrace_group_alerts{kind="group_stalled"}) > 0
          or (group(ALERTS{alertname="GroupIsStalled",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: A group is stalled. A partition has a consumer and lag, but no progress. See /admin/alerts for the group.
      - alert: GroupLosesRecords
        expr: |
          sum(millrace_group_alerts{kind="data-loss"}) > 0
          or (group(ALERTS{alertname="GroupLosesRecords",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: Retention has deleted, or is about to delete, records that a group has not consumed. See /admin/alerts for the group.
      - alert: GroupLosesMembers
        expr: |
          sum(millrace_group_alerts{kind="rebalances"}) > 0
          or (group(ALERTS{alertname="GroupLosesMembers",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: A consumer group is rebalancing repeatedly because members fail or time out. See /admin/alerts for the group and the cause.
      - alert: DeadLettersWait
        expr: |
          sum(millrace_group_alerts{kind="dead-letters"}) > 0
          or (group(ALERTS{alertname="DeadLettersWait",alertstate="firing"}) and on () millrace:cluster_unknown)
        for: 1m
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Failed records cannot be written to a DLQ topic. See /admin/alerts for the cause.
      - alert: GroupGivesUpTooMuch
        expr: |
          sum(millrace_group_alerts{kind="dead-letter-flood"}) > 0
          or (group(ALERTS{alertname="GroupGivesUpTooMuch",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: critical}
        annotations:
          summary: A share group has exceeded share.deadletter.max.per.minute, so a downstream dependency may be down. See /admin/alerts for the group.
      - alert: DeliveryLimitReached
        expr: |
          sum(millrace_group_alerts{kind="delivery-limit"}) > 0
          or (group(ALERTS{alertname="DeliveryLimitReached",alertstate="firing"}) and on () millrace:cluster_unknown)
          or (group(ALERTS{alertname="DeliveryLimitReached",alertstate="firing"}) and on () changes(process_start_time_seconds{job="millrace"}[1h]) > 0)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Records of a share group have reached share.delivery.count.limit. See /admin/alerts for the group and what became of them.
      - alert: FailedJobsGrowing
        expr: |
          max by (topic) (millrace_dlq_unresolved_records) > (last_over_time(max by (topic) (millrace_dlq_unresolved_records)[1d:5m] offset 1h) or max by (topic) (millrace_dlq_unresolved_records) * 0)
          or (group by (topic) (ALERTS{alertname="FailedJobsGrowing",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: DLQ {{ $labels.topic }} has more unresolved records than an hour ago. Fix the cause, then redrive or discard them.
      - alert: PoisonMessage
        expr: |
          sum(millrace_group_alerts{kind="poison"}) > 0
          or (group(ALERTS{alertname="PoisonMessage",alertstate="firing"}) and on () millrace:cluster_unknown)
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: Consecutive consumers of a partition have failed at the same offset. See /admin/alerts for the record.
      - alert: ObjectStoreIsAway
        expr: |
          max by (instance) (millrace_remote_store_away_seconds) > 300
          or (group by (instance) (ALERTS{alertname="ObjectStoreIsAway",alertstate="firing"}) and on (instance) millrace:broker_unknown)
          or (group by (instance) (ALERTS{alertname="ObjectStoreIsAway",alertstate="firing"}) and on (instance) millrace_remote_store_away_seconds > 0)
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations:
          summary: Broker {{ $labels.instance }} cannot use remote storage. Local disks are filling up, and remote records cannot be read. See /admin/alerts for the cause.
      - alert: HeapNearlyFull
        expr: |
          max by (job, instance) (millrace_heap_live_bytes > 0.8 * millrace_heap_capacity_bytes)
          or (group by (job, instance) (ALERTS{alertname="HeapNearlyFull",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 2m
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations:
          summary: Broker {{ $labels.instance }} is running out of heap. See millrace_heap_used_bytes for the largest use. Delete unused resources, or raise MILLRACE_HEAP.
      - alert: HeapLimitReached
        expr: |
          max by (job, instance, use) (increase(millrace_heap_rejections_total[5m]) > 0)
          or (group by (job, instance, use) (ALERTS{alertname="HeapLimitReached",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations:
          summary: Broker {{ $labels.instance }} is rejecting requests at heap.{{ $labels.use }}.max.bytes. Delete unused resources, raise the limit, or raise MILLRACE_HEAP.
      - alert: CertificateExpiring
        expr: |
          max by (job, instance, port) (millrace_certificate_remaining_seconds >= 0 and millrace_certificate_remaining_seconds < 30 * 86400 and millrace_certificate_remaining_seconds < 0.2 * millrace_certificate_validity_seconds)
          or (group by (job, instance, port) (ALERTS{alertname="CertificateExpiring",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        keep_firing_for: 2m
        labels: {severity: warning}
        annotations:
          summary: The TLS certificate of {{ $labels.port }} on broker {{ $labels.instance }}, or its CA, expires soon. Renew it.
      - alert: CertificateExpired
        expr: |
          max by (job, instance, port) (millrace_certificate_remaining_seconds < 0)
          or (group by (job, instance, port) (ALERTS{alertname="CertificateExpired",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations:
          summary: The TLS certificate of {{ $labels.port }} on broker {{ $labels.instance }}, or its CA, has expired, so new connections fail. Renew it.
      - alert: CertificateNotYetValid
        expr: |
          max by (job, instance, port) (millrace_certificate_remaining_seconds > millrace_certificate_validity_seconds)
          or (group by (job, instance, port) (ALERTS{alertname="CertificateNotYetValid",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations:
          summary: The TLS certificate of {{ $labels.port }} on broker {{ $labels.instance }}, or its CA, is not valid yet, so new connections fail. Correct the clock, or replace it.
      - alert: TokenExpiring
        expr: |
          min by (token) (millrace_api_token_remaining_seconds >= 0 and millrace_api_token_remaining_seconds < 30 * 86400 and millrace_api_token_remaining_seconds < 0.2 * millrace_api_token_validity_seconds and millrace_api_token_validity_seconds >= 86400)
          or (group by (token) (ALERTS{alertname="TokenExpiring",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: The API token {{ $labels.token }} expires soon. Give its application a new one, and revoke the old one.
      - alert: TokenExpired
        expr: |
          min by (token) (millrace_api_token_remaining_seconds < 0 and millrace_api_token_validity_seconds >= 86400)
          or (group by (token) (ALERTS{alertname="TokenExpired",alertstate="firing"}) and on () millrace:cluster_unknown{cause="brokers"})
        keep_firing_for: 3m
        labels: {severity: warning}
        annotations:
          summary: The API token {{ $labels.token }} has expired. Give its application a new one, and revoke the old one.
      - alert: NodeIsNotWell
        expr: |
          min by (instance, check) (millrace_health) < 1
          or (group by (instance, check) (ALERTS{alertname="NodeIsNotWell",alertstate="firing"}) and on (instance) millrace:broker_unknown)
        for: 2m
        keep_firing_for: 2m
        labels: {severity: critical}
        annotations:
          summary: Broker {{ $labels.instance }} is failing the {{ $labels.check }} health check. See /health/ready for the reason.
