# What is worth an alarm, for Prometheus. Write the number of your nodes into the first one.
groups:
  - name: lightraft
    rules:
      - alert: LightraftNodeMissing
        expr: (sum(lightraft_ready) or vector(0)) < 3
        for: 1m
        annotations: {summary: "a node is down, or has not caught up"}
      - alert: LightraftLeaderChanges
        expr: increase(lightraft_raft_leader_changes_total[10m]) > 3
        annotations: {summary: "the leader doesn't hold: a slow disk, a full heap, the network"}
      - alert: LightraftRequestsFail
        expr: rate(lightraft_sql_requests_seconds_count{outcome=~"refused|unknown"}[5m]) > 0
        annotations: {summary: "clients are turned away, or don't know whether their write was done"}
      - alert: LightraftWriteLockHeld
        expr: lightraft_sql_lock_held_seconds > 10 and lightraft_sql_lock_waiting > 0
        annotations: {summary: "a transaction is blocking all writes; GET /admin/transactions shows which"}
      - alert: LightraftDiskFull
        expr: lightraft_disk_free_bytes < 1e9
        annotations: {summary: "less than 1 GB of a node's disk is free"}
      - alert: LightraftOtherCluster
        expr: lightraft_other_clusters > 0
        annotations:
          summary: "a node has data of another cluster and takes itself for a member: clients may have written to both"
      - alert: LightraftCertificateEnds
        expr: lightraft_certificate_left_days < 14
        annotations: {summary: "the certificate in {{ $labels.file }} runs out, and then nobody can connect"}

      # Where lightraft.toml has [backup]; GET /admin/backup says more.
      - alert: LightraftBackupLate
        expr: max(lightraft_backup_unsaved_seconds) > 300
        annotations: {summary: "writes are not being saved"}
      - alert: LightraftBackupProblem
        expr: min_over_time(max(lightraft_backup_problems)[1h:]) > 0
        annotations: {summary: "something has been wrong with the backup for an hour"}
      - alert: LightraftBackupUnproven
        expr: max(lightraft_backup_proven_age_seconds) > 14 * 86400
        annotations: {summary: "no restore has been proven for two weeks"}
