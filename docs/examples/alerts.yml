# Alert rules for Prometheus: see docs/reference/sessions.md#testing-your-alerts. They use only the names of kafka_exporter and
# of the JMX exporter, so they also work on a real cluster. There, add `for: 1m` or more: these
# rules fire at the first sample, because a scenario lasts seconds.
groups:
  - name: kafka
    interval: 1s
    rules:
      - alert: NodeDown
        expr: up == 0
      - alert: NotOneActiveController
        expr: (sum(kafka_controller_kafkacontroller_activecontrollercount) or vector(0)) != 1
      - alert: OfflinePartitions
        expr: max(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
      - alert: UnderReplicatedPartitions
        expr: sum(kafka_server_replicamanager_underreplicatedpartitions) > 0
      - alert: UnderMinIsr
        expr: max by (topic) (kafka_cluster_partition_underminisr) > 0
      - alert: IsrShrinks
        expr: increase(kafka_server_replicamanager_isrshrinks_total[1m]) > 0
      - alert: UncleanLeaderElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total[1m]) > 0
      - alert: HighWatermarkWentBack
        expr: resets(kafka_topic_partition_current_offset[1m]) > 0
      - alert: ConsumerLag
        expr: kafka_consumergroup_lag_sum > 1000
