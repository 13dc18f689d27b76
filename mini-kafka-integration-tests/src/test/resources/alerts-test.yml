# For promtool test rules. Each series is healthy for 20 minutes, and then beyond its threshold. The clock starts at 0.
rule_files: [../../../../config/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="mini-kafka"}', values: 1+0x20 0+0x40 }
      - { series: 'minikafka_topic_partitions_out_of_service{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_disk_free_bytes{job="mini-kafka"}', values: 2e9+0x20 2e8+0x40 }
      - { series: 'minikafka_disk_total_bytes{job="mini-kafka"}', values: 1e10+0x20 1e10+0x40 }
      - { series: 'minikafka_disk_hanging{job="mini-kafka",broker="1"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_disk_slow{job="mini-kafka",broker="1"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_log_damaged_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_log_partitions_with_loss{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_log_repairs_total{job="mini-kafka"}', values: 7+0x20 8+0x40 }
      - { series: 'minikafka_cleaner_uncleanable_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_connections_refused_total{job="mini-kafka"}', values: 7+0x20 8+1x40 }
      - { series: 'minikafka_budget_used_ratio{job="mini-kafka"}', values: 0.79+0x20 0.8+0x40 }
      - { series: 'minikafka_metrics_left_out{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_certificate_remaining_seconds{job="mini-kafka"}', values: 1209600+0x20 1209599+0x40 }
      - { series: 'minikafka_group_committed_lag_seconds{job="mini-kafka"}', values: 300+0x20 301+0x40 }
      - { series: 'minikafka_group_verdict{job="mini-kafka",group="a",verdict="idle"}', values: 1+0x60 }
      - { series: 'minikafka_group_verdict{job="mini-kafka",group="b",verdict="stalled"}', values: _x21 1+0x40 }
      - { series: 'minikafka_group_verdict{job="mini-kafka",group="c",verdict="expiring"}', values: _x21 1+0x40 }
      - { series: 'minikafka_transaction_oldest_open_seconds{job="mini-kafka"}', values: 300+0x20 301+0x40 }
      - { series: 'minikafka_cluster_offline_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_cluster_under_min_isr_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_cluster_link_broken{job="mini-kafka",broker="1",peer="2"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_cluster_link_broken{job="mini-kafka",broker="2",peer="1"}', values: 0+0x60 }
      - { series: 'minikafka_cluster_link_broken{job="mini-kafka",broker="1",peer="3"}', values: 1+0x60 } # broker 3 is down
      - { series: 'minikafka_cluster_blocked_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_cluster_under_replicated_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_cluster_active_controller{job="mini-kafka"}', values: 1+0x20 0+0x40 }
      - { series: 'minikafka_cluster_retention_differences{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_queue_oldest_unfinished_seconds{job="mini-kafka"}', values: 900+0x20 901+0x40 }
      - { series: 'minikafka_queue_partitions_at_limit{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_queue_dead_letters_failing_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_queue_failed_records_total{job="mini-kafka"}', values: 7+0x20 8+1x40 }
      - { series: 'minikafka_mirror_failing_partitions{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_mirror_lag_seconds{job="mini-kafka"}', values: 300+0x20 301+0x40 }
      - { series: 'minikafka_mirror_last_contact_seconds{job="mini-kafka"}', values: 60+0x20 61+0x40 }
      - { series: 'minikafka_bucket_unsaved_seconds{job="mini-kafka"}', values: 60+0x20 61+0x40 }
      - { series: 'minikafka_bucket_faults{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_bucket_damaged_objects{job="mini-kafka"}', values: 0+0x20 1+0x40 }
      - { series: 'minikafka_bucket_verified_timestamp_seconds{job="mini-kafka"}', values: 0+0x20 -2592000+0x40 }
    promql_expr_test:
      - expr: ALERTS
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - { labels: '{alertname="MiniKafkaDown"}', value: 1 }
          - { labels: '{alertname="MiniKafkaPartitionOutOfService"}', value: 1 }
          - { labels: '{alertname="MiniKafkaDiskLow"}', value: 1 }
          - { labels: '{alertname="MiniKafkaDiskAlmostFull"}', value: 1 }
          - { labels: '{alertname="MiniKafkaDiskHanging"}', value: 1 }
          - { labels: '{alertname="MiniKafkaDiskSlow"}', value: 1 }
          - { labels: '{alertname="MiniKafkaLogDamaged"}', value: 1 }
          - { labels: '{alertname="MiniKafkaRecordsLost"}', value: 1 }
          - { labels: '{alertname="MiniKafkaLogRepaired"}', value: 1 }
          - { labels: '{alertname="MiniKafkaCompactionFailing"}', value: 1 }
          - { labels: '{alertname="MiniKafkaConnectionsRefused"}', value: 1 }
          - { labels: '{alertname="MiniKafkaBudgetNearlyFull"}', value: 1 }
          - { labels: '{alertname="MiniKafkaMetricsLeftOut"}', value: 1 }
          - { labels: '{alertname="MiniKafkaCertificateExpiring"}', value: 1 }
          - { labels: '{alertname="MiniKafkaGroupLagging"}', value: 1 }
          - { labels: '{alertname="MiniKafkaGroupNotKeepingUp"}', value: 1 }
          - { labels: '{alertname="MiniKafkaGroupRecordsExpiring"}', value: 1 }
          - { labels: '{alertname="MiniKafkaTransactionOpen"}', value: 1 }
          - { labels: '{alertname="MiniKafkaPartitionsOffline"}', value: 1 }
          - { labels: '{alertname="MiniKafkaUnderMinIsr"}', value: 1 }
          - { labels: '{alertname="MiniKafkaLinkBroken"}', value: 1 }
          - { labels: '{alertname="MiniKafkaPartitionsBlocked"}', value: 1 }
          - { labels: '{alertname="MiniKafkaUnderReplicated"}', value: 1 }
          - { labels: '{alertname="MiniKafkaNoController"}', value: 1 }
          - { labels: '{alertname="MiniKafkaRetentionDiffers"}', value: 1 }
          - { labels: '{alertname="MiniKafkaQueueSlow"}', value: 1 }
          - { labels: '{alertname="MiniKafkaQueueAtLimit"}', value: 1 }
          - { labels: '{alertname="MiniKafkaDeadLettersFailing"}', value: 1 }
          - { labels: '{alertname="MiniKafkaQueueRecordsFailed"}', value: 1 }
          - { labels: '{alertname="MiniKafkaMirrorFailing"}', value: 1 }
          - { labels: '{alertname="MiniKafkaMirrorLagging"}', value: 1 }
          - { labels: '{alertname="MiniKafkaMirrorWithoutContact"}', value: 1 }
          - { labels: '{alertname="MiniKafkaBackupLate"}', value: 1 }
          - { labels: '{alertname="MiniKafkaBackupFault"}', value: 1 }
          - { labels: '{alertname="MiniKafkaBackupDamaged"}', value: 1 }
          - { labels: '{alertname="MiniKafkaBackupUnverified"}', value: 1 }
  - name: a restart of one broker of a cluster fires no alert
    interval: 1m
    input_series:
      - { series: 'up{job="mini-kafka",instance="a"}', values: 1 0 1+0x8 }
      - { series: 'minikafka_cluster_active_controller{job="mini-kafka",instance="a"}', values: 1 stale 0+0x8 }
      - { series: 'minikafka_cluster_active_controller{job="mini-kafka",instance="b"}', values: 0 0 1+0x8 }
      - { series: 'minikafka_cluster_active_controller{job="mini-kafka-other"}', values: 1+0x10 }
      - { series: 'minikafka_cluster_under_replicated_partitions{job="mini-kafka",instance="b"}', values: 0 9 9 3 0+0x6 }
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: []
