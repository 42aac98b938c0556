# Prometheus alerting rules. In the first rule, replace 3 with your number of nodes.
groups:
  - name: lightraft
    rules:
      - alert: LightraftNodeMissing
        expr: (sum(lightraft_ready) or vector(0)) < 3
        for: 1m
        annotations: {summary: "a node is down, or has not caught up"}
      - alert: LightraftNodeUnhealthy
        expr: avg_over_time(lightraft_fault[2m]) > 0.25
        annotations: {summary: "{{ $labels.instance }} is unhealthy: {{ $labels.cause }}; GET /admin/cluster has details"}
      - alert: LightraftClockWrong
        expr: abs(lightraft_clock_offset_seconds) > 1
        for: 1m
        annotations: {summary: "the clock of {{ $labels.instance }} is off by {{ $value }} s; synchronize it"}
      - alert: LightraftLeaderChanges
        expr: increase(lightraft_raft_leader_changes_total[10m]) > 3
        annotations: {summary: "the leader changes often; check for a slow disk, a full heap or network problems"}
      - alert: LightraftRequestsFail
        expr: rate(lightraft_sql_requests_seconds_count{outcome=~"refused|unknown"}[5m]) > 0
        annotations: {summary: "requests are being rejected, or writes have an unknown outcome"}
      - alert: LightraftWriteLockHeld
        expr: lightraft_sql_lock_held_seconds > 10 and lightraft_sql_lock_waiting > 0
        annotations: {summary: "a transaction is blocking all writes; GET /admin/transactions shows which"}
      - alert: LightraftDiskFillingUp
        expr: predict_linear(lightraft_disk_free_bytes[6h], 86400) < 0
        for: 30m
        annotations: {summary: "at this rate the disk of {{ $labels.instance }} is full within a day; delete data or enlarge it"}
      - alert: LightraftDiskFull
        expr: lightraft_disk_free_bytes < 1e9
        annotations: {summary: "less than 1 GB of a node's disk is free"}
      - alert: LightraftOtherCluster
        expr: lightraft_other_clusters > 0
        annotations:
          summary: "a node with another cluster's data is trying to act as a member; clients may have written to both clusters"
      - alert: LightraftDataWrong
        expr: lightraft_data_wrong > 0
        annotations: {summary: "a node's data is damaged, or differs from another's; /actuator/health/divergence says where"}
      - alert: LightraftCertificateEnds
        expr: lightraft_certificate_left_days < 14
        annotations: {summary: "the certificate in {{ $labels.file }} expires in less than 14 days"}

      # Only if the change feed has named consumers. GET /admin/changes shows details.
      - alert: LightraftConsumerLate
        expr: min by (job, consumer) (lightraft_changes_consumer_lag_seconds) > 300
        annotations: {summary: "the consumer {{ $labels.consumer }} is more than 5 minutes behind; restart it, or remove it if it is no longer used"}
      - alert: LightraftConsumerLost
        expr: min by (job, consumer) (lightraft_changes_consumer_lost) > 0
        annotations: {summary: "the consumer {{ $labels.consumer }} has missed changes, and is stopped until it is removed"}

      # Only if lightraft.toml has [backup]. GET /admin/backup shows details.
      - alert: LightraftBackupLate
        expr: max(lightraft_backup_unsaved_seconds) > 300
        annotations: {summary: "writes have not been backed up for more than 5 minutes"}
      - alert: LightraftBackupProblem
        expr: min_over_time(max(lightraft_backup_problems)[1h:]) > 0
        annotations: {summary: "the backup has had problems for an hour; see GET /admin/backup"}
      - alert: LightraftBackupUnproven
        expr: max(lightraft_backup_proven_age_seconds) > 14 * 86400
        annotations: {summary: "the backup has not been verified by a restore for two weeks"}
