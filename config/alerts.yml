# Alerting rules for Prometheus: see docs/operate/monitoring.md.
# They assume one job for each cluster, with a name that begins with mini-kafka.
groups:
  - name: mini-kafka-broker
    rules:
      - alert: MiniKafkaDown
        expr: up{job=~"mini-kafka.*"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Prometheus cannot scrape the broker.
      - alert: MiniKafkaPartitionOutOfService
        expr: minikafka_topic_partitions_out_of_service > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: A partition of {{ $labels.topic }} is unavailable, for example after a disk failure. The broker logs the reason.
      - alert: MiniKafkaDiskLow
        expr: minikafka_disk_free_bytes / minikafka_disk_total_bytes < 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Less than a tenth of the disk is free.
      - alert: MiniKafkaDiskAlmostFull
        expr: minikafka_disk_free_bytes < 256 * 1024 * 1024
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Less than 256 MiB are free, so the broker will soon reject writes.
      - alert: MiniKafkaDiskHanging
        expr: max by (job, broker) (minikafka_disk_hanging) > 0
        labels: { severity: critical }
        annotations:
          summary: A read, write or fsync hangs on the disk of broker {{ $labels.broker }}. mini-kafka doctor names the file.
      - alert: MiniKafkaDiskSlow
        expr: max by (job, broker) (minikafka_disk_slow) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The fsyncs of broker {{ $labels.broker }} are far slower than those of the others, so its replicas are out of sync.
      - alert: MiniKafkaLogDamaged
        expr: minikafka_log_damaged_partitions > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: A replica has corrupt or missing records that are not repaired. mini-kafka doctor names them.
      - alert: MiniKafkaRecordsLost
        expr: minikafka_log_partitions_with_loss > 0
        labels: { severity: warning }
        annotations:
          summary: Replicas have or may have lost records. mini-kafka doctor names them, and mini-kafka topics dismiss-loss ends this alert.
      - alert: MiniKafkaLogRepaired
        expr: increase(minikafka_log_repairs_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: The broker has repaired damaged records from another replica. Check its disk.
      - alert: MiniKafkaCompactionFailing
        expr: minikafka_cleaner_uncleanable_partitions > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A log cannot be compacted. The broker logs the reason.
      - alert: MiniKafkaConnectionsRefused
        expr: rate(minikafka_connections_refused_total[5m]) > 0
        labels: { severity: warning }
        annotations:
          summary: The broker has reached a connection limit.
      - alert: MiniKafkaBudgetNearlyFull
        expr: minikafka_budget_used_ratio >= 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The budget {{ $labels.budget }} is at least 80 % used. Delete what nobody needs, or raise the heap. mini-kafka doctor and the broker's log name the remedy.
      - alert: MiniKafkaMetricsLeftOut
        expr: minikafka_metrics_left_out > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Some topics or groups have no metrics, so their alerts cannot fire. Delete those that nobody needs.
      - alert: MiniKafkaCertificateExpiring
        expr: minikafka_certificate_remaining_seconds < 14 * 24 * 3600
        labels: { severity: warning }
        annotations:
          summary: A TLS certificate expires in less than two weeks.
  - name: mini-kafka-consumers
    rules:
      - alert: MiniKafkaGroupLagging
        expr: minikafka_group_committed_lag_seconds > 300
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The group {{ $labels.group }} is more than 5 minutes behind in {{ $labels.topic }}.
      - alert: MiniKafkaGroupNotKeepingUp
        expr: max by (job, group) (minikafka_group_verdict{verdict=~"stalled|evicted|falling_behind"}) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The group {{ $labels.group }} is stalled, repeatedly evicted or falling behind. mini-kafka groups describe shows where.
      - alert: MiniKafkaGroupRecordsExpiring
        expr: max by (job, group) (minikafka_group_verdict{verdict="expiring"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Retention is about to delete records that the group {{ $labels.group }} has not read.
      - alert: MiniKafkaTransactionOpen
        expr: minikafka_transaction_oldest_open_seconds > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: An open transaction has blocked read_committed consumers for more than 5 minutes.
  - name: mini-kafka-cluster
    rules:
      - alert: MiniKafkaPartitionsOffline
        expr: max by (job) (minikafka_cluster_offline_partitions) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Some partitions have no leader.
      - alert: MiniKafkaUnderMinIsr
        expr: sum by (job) (minikafka_cluster_under_min_isr_partitions) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Some partitions have too few in-sync replicas, and reject writes with acks=all.
      - alert: MiniKafkaLinkBroken
        # A broker that is down has no series of its own, and is no fault of the network.
        expr: |
          minikafka_cluster_link_broken > 0
            and on (job, peer) label_replace(max by (job, broker) (minikafka_cluster_link_broken), "peer", "$1", "broker", "(.*)")
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Broker {{ $labels.broker }} cannot reach broker {{ $labels.peer }}, although both run. mini-kafka doctor says more.
      - alert: MiniKafkaPartitionsBlocked
        expr: min by (job) (minikafka_cluster_blocked_partitions) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Some partitions cannot commit records. mini-kafka doctor names them.
      - alert: MiniKafkaUnderReplicated
        expr: sum by (job) (minikafka_cluster_under_replicated_partitions) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Some replicas are down or out of sync.
      - alert: MiniKafkaNoController
        expr: sum by (job) (minikafka_cluster_active_controller) != 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The cluster does not have exactly one controller.
      - alert: MiniKafkaRetentionDiffers
        expr: max by (job, name) (minikafka_cluster_retention_differences) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: The brokers disagree about their clocks or a setting that deletes data ({{ $labels.name }}). mini-kafka doctor shows the values.
  - name: mini-kafka-queues
    rules:
      - alert: MiniKafkaQueueSlow
        expr: minikafka_queue_oldest_unfinished_seconds > 900
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: A record of {{ $labels.group }} is unfinished after 15 minutes. The workers are too slow, or the record is delayed or keeps failing.
      - alert: MiniKafkaQueueAtLimit
        expr: minikafka_queue_partitions_at_limit > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The queue {{ $labels.group }} is blocked by {{ $labels.setting }}. mini-kafka doctor names the record that causes it.
      - alert: MiniKafkaDeadLettersFailing
        expr: minikafka_queue_dead_letters_failing_partitions > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The dead-letter topic of {{ $labels.group }} is missing or rejects records.
      - alert: MiniKafkaQueueRecordsFailed
        expr: increase(minikafka_queue_failed_records_total[5m]) > 0
        labels: { severity: warning }
        annotations:
          summary: Records of {{ $labels.group }} were dead-lettered, were dropped or have expired.
  - name: mini-kafka-mirrors
    rules:
      - alert: MiniKafkaMirrorFailing
        expr: minikafka_mirror_failing_partitions > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The mirror {{ $labels.mirror }} cannot copy some partitions of {{ $labels.topic }}. mini-kafka mirror describe shows the reason.
      - alert: MiniKafkaMirrorLagging
        expr: minikafka_mirror_lag_seconds > 300
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The copy of {{ $labels.topic }} is more than 5 minutes behind its source.
      - alert: MiniKafkaMirrorWithoutContact
        expr: minikafka_mirror_last_contact_seconds > 60
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The mirror {{ $labels.mirror }} gets no response from its source.
  - name: mini-kafka-bucket
    rules:
      - alert: MiniKafkaBackupLate
        expr: minikafka_bucket_unsaved_seconds > 60
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The backup is late or has stopped. mini-kafka bucket describe shows the reason.
      - alert: MiniKafkaBackupFault
        expr: minikafka_bucket_faults > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The backup needs an operator. mini-kafka doctor shows the remedy.
      - alert: MiniKafkaBackupDamaged
        expr: minikafka_bucket_damaged_objects > 0
        labels: { severity: warning }
        annotations:
          summary: The last verification found missing or damaged objects in the bucket.
      - alert: MiniKafkaBackupUnverified
        expr: time() - (minikafka_bucket_verified_timestamp_seconds != 0) > 30 * 24 * 3600
        labels: { severity: warning }
        annotations:
          summary: The last verification of the backup is more than 30 days old.
