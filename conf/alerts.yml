# Alert rules for Prometheus, which scrapes the nodes as job "millrace". Every figure they name is served at /metrics; a test sees to that.
groups:
  - name: millrace
    rules:
      - alert: NodeIsDown
        expr: up{job="millrace"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} does not answer at /metrics.
      - alert: NoQuorum
        expr: min by (instance) (millrace_quorum) == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "No quorum: writes are rejected. Node {{ $labels.instance }} reaches no majority of the nodes."
      - alert: PartitionsWithoutLeader
        expr: sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Some partitions have no leader, so nobody can write or read them.
      - alert: NotOneController
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: There is not exactly one controller.
      - alert: TooFewInSync
        expr: sum(kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Some partitions have too few replicas in sync, so acks=all is refused.
      - alert: UnderReplicated
        expr: sum(kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Some replicas have not been in sync for five minutes.
      - alert: ReplicasNotServed
        expr: sum(kafka_server_replicamanager_offlinereplicacount) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Some replicas are not served; the log of their node says why.
      - alert: BrokersFenced
        expr: sum(kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Some brokers are registered and away.
      - alert: ProducersFail
        expr: sum(rate(kafka_server_brokertopicmetrics_failedproducerequests_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Appends of clients fail.
      - alert: DiskRefusesProducers
        expr: max by (instance, directory) (millrace_disk_producers_slowed) > 1
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: Less than disk.min.free.bytes is left in {{ $labels.directory }} of {{ $labels.instance }}, and producers are refused.
      - alert: DiskSlowsProducers
        expr: max by (instance, directory) (millrace_disk_producers_slowed) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Little is left in {{ $labels.directory }} of {{ $labels.instance }}, and producers are slowed down.
      - alert: GroupIsBehind
        expr: sum by (consumergroup) (kafka_consumergroup_lag_sum) > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Group {{ $labels.consumergroup }} is more than 10,000 records behind.
      - alert: GroupIsLate
        expr: max by (consumergroup) (kafka_consumergroup_lag_seconds_max) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Group {{ $labels.consumergroup }} has records that are older than an hour and not consumed.
      - alert: GroupIsStalled
        expr: sum(millrace_group_alerts{kind="standstill"}) > 0
        labels: {severity: warning}
        annotations:
          summary: A group has members and lag, but its committed offsets do not move; /admin/alerts names it.
      - alert: GroupLosesRecords
        expr: sum(millrace_group_alerts{kind="data-loss"}) > 0
        labels: {severity: critical}
        annotations:
          summary: Retention takes, or is about to take, records that a group has not consumed; /admin/alerts names it.
      - alert: GroupLosesMembers
        expr: sum(millrace_group_alerts{kind="rebalances"}) > 0
        labels: {severity: warning}
        annotations:
          summary: Members of a group are lost or too slow again and again; /admin/alerts names the group and the reason.
      - alert: DeadLettersWait
        expr: sum(millrace_group_alerts{kind="dead-letters"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Records that a group gives up wait, because their dead letters cannot be written; /admin/alerts says why.
      - alert: GroupGivesUpTooMuch
        expr: sum(millrace_group_alerts{kind="dead-letter-flood"}) > 0
        labels: {severity: critical}
        annotations:
          summary: A group gives up so many records that something its consumers need must be down; /admin/alerts names it.
      - alert: PoisonMessage
        expr: sum(millrace_group_alerts{kind="poison"}) > 0
        labels: {severity: warning}
        annotations:
          summary: A partition loses one consumer after the other at the same record; /admin/alerts names it.
      - alert: ObjectStoreIsAway
        expr: max by (instance) (millrace_remote_store_away_seconds) > 300
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} cannot use the object store, so its disks fill up and old records cannot be read; /admin/alerts says why.
      - alert: HeapNearlyFull
        expr: millrace_heap_live_bytes > 0.8 * millrace_heap_capacity_bytes
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Broker {{ $labels.instance }} is running out of heap. millrace_heap_used_bytes shows what fills it. Delete what is unused, or raise MILLRACE_HEAP.
      - alert: HeapLimitReached
        expr: increase(millrace_heap_rejections_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Broker {{ $labels.instance }} rejects requests at heap.{{ $labels.use }}.max.bytes. Delete what is unused, raise the limit, or raise MILLRACE_HEAP.
      - alert: NodeIsNotWell
        expr: min by (instance, check) (millrace_health) < 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} reports a problem with its {{ $labels.check }}, see /health/ready.
