# Alert rules of Prometheus for Quorate. A job is one cluster, and has "quorate" in its name.
# critical: requests fail, or data are at risk. warning: the cluster serves, but needs attention.
groups:
  - name: quorate-availability
    rules:
      - alert: QuorateNodeDown
        expr: up{job=~".*quorate.*"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
          description: Start the node. If it runs, the targets page of Prometheus has the reason, such as a wrong login.
      - alert: QuorateClusterDown
        expr: max by (job) (up{job=~".*quorate.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} answers Prometheus"
          description: Start the nodes. If they run, the targets page of Prometheus has the reason.
      - alert: QuorateNodeUnreachable
        expr: max by (job, node) (quorate_cluster_suspected{state!="front-end"}) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Other nodes do not hear {{ $labels.node }}"
          description: Start the node, or mend its network. After repair-after its replicas are rebuilt elsewhere.
      - alert: QuorateNoMajority
        expr: quorate_cluster_hears_majority == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hears no majority"
          description: Start the missing nodes, or mend the network. If they are lost, see docs/operate/recovery.md.
      - alert: QuoratePartitionsWithoutLeader
        expr: max by (job) (quorate_cluster_partitions_leaderless) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader, and their keys are unavailable"
          description: quorate status --partitions names their replicas. Start most of these.
      - alert: QuorateAlarm
        expr: quorate_alarms > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} alarms"
          description: INFO and the node's log name each alarm, and what to do.

  - name: quorate-replication
    rules:
      - alert: QuorateTooFewReplicas
        expr: max by (job) (quorate_cluster_partitions_short) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions have too few replicas"
          description: If quorate status lists no moves, add a node or a zone.
      - alert: QuorateFollowerLags
        expr: sum by (job, node) (quorate_cluster_lag_entries) > 10000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} lacks {{ $value | humanize }} log entries"
          description: Check the node's disk, processor and network.
      - alert: QuorateLeadersFlap
        # A rolling restart changes each leader a few times, and then ends.
        expr: max by (job) (increase(quorate_cluster_elections_total[10m]) / clamp_min(quorate_cluster_partitions, 12)) > 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Leaders keep changing
          description: Look for a node that restarts, pauses or has a slow disk. Its peers log peer.lost.
      - alert: QuorateAntiEntropyStuck
        expr: max by (job, table) (quorate_table_equal_age_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The replicas of {{ $labels.table }} were last equal {{ $value | humanizeDuration }} ago"
          description: A replica is down or slow. quorate status names it.
      - alert: QuorateAntiEntropyNotBegun
        expr: quorate_table_differing_rows unless quorate_table_equal_age_seconds
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not compared {{ $labels.table }} with all other replicas"
          description: A replica is down or slow. quorate status names it.
      - alert: QuorateClockOffset
        # Half of the default max-clock-skew. A node counts as wrong if it differs from all that measure it.
        expr: min by (job, node) (abs(quorate_clock_offset_seconds)) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.node }} may be wrong"
          description: quorate clocks shows all offsets. Check the machine's time service.

  - name: quorate-requests
    rules:
      - alert: QuorateTransactionBlocked
        expr: quorate_transactions_oldest_seconds > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A transaction has held keys of {{ $labels.instance }} for {{ $value | humanizeDuration }}"
          description: TRANSACTIONS says what it waits for.
      - alert: QuorateTransactionInDoubt
        expr: quorate_transactions_in_doubt > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has transactions that an operator must settle"
          description: Their keys are blocked until then. See TRANSACTIONS, and docs/guides/transactions.md.
      - alert: QuorateConnectionsRejected
        expr: rate(quorate_connections_rejected_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses connections"
          description: Look for leaked connections in CLIENT LIST, or raise maxclients.
      - alert: QuorateFailedLogins
        expr: rate(quorate_failed_logins_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Logins at {{ $labels.instance }} keep failing"
          description: ACL LOG names the users and addresses.

  - name: quorate-machines
    rules:
      - alert: QuorateDiskLow
        # The default of disk.alarm-free-bytes.
        expr: quorate_disk_free_bytes < 2 ^ 30
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk"
          description: Grow the volume. A node with a full disk refuses writes, and keeps a reserve for deletions.
      - alert: QuorateBackupOverdue
        expr: max by (job) (quorate_backup_overdue) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The newest scheduled backup of {{ $labels.job }} is too old"
          description: The console, or the log of the controller, says why no backup is made.
      - alert: QuorateDiskFillsUp
        expr: predict_linear(quorate_disk_free_bytes[6h], 24 * 3600) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a day"
          description: Grow the volume, delete data, or add a node.
      - alert: QuorateDiskSlow
        expr: histogram_quantile(0.99, rate(quorate_commit_log_sync_duration_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Syncs of {{ $labels.instance }} take {{ $value | humanizeDuration }} (p99)"
          description: Check the disk, its limits, and what else uses it.
      - alert: QuorateStoreErrors
        expr: increase(quorate_store_background_errors_total[15m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The store of {{ $labels.instance }} cannot write its files"
          description: The disk is full or failing. The node's log has the error.
      - alert: QuorateCertificateExpires
        expr: quorate_tls_certificate_expiry_time_seconds - time() < 7 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires within a week"
          description: Renew it, and send the node SIGHUP. See docs/operate/security.md.
      - alert: QuorateAuditLogLosesLines
        expr: increase(quorate_audit_dropped_lines_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The audit log of {{ $labels.instance }} has gaps"
          description: Check the disk of the audit log. The node logs audit.failed with the error.
