package io.quorate.server.config;

import java.time.Duration;

/// The keys of backups in S3.
public final class BackupKeys {
    static final KeyGroup KEYS = new KeyGroup();

    private static final Kind<String> ADDRESS = new Kind.Checked("`s3://bucket/path`", text -> {
        if (!text.isEmpty()) S3Address.parse(text);
    });

    public static final Key<String> TO = KEYS.live(
            "backup.to",
            ADDRESS,
            "",
            "Place of [scheduled backups](../operate/backups.md#a-schedule), the same on all nodes. Empty: none are made.");

    public static final Key<Duration> EVERY = KEYS.live(
            "backup.every",
            new Kind.Time(Kind.Time.Unit.S, Duration.ofSeconds(1), Duration.ofDays(365)),
            Duration.ofDays(1),
            "Interval of scheduled backups, counted from midnight UTC.");

    public static final Key<Long> KEEP = KEYS.live(
            "backup.keep",
            new Kind.Count(1, 10_000),
            7L,
            "Number of scheduled backups that stay. Older ones are deleted once a new one is complete.");

    public static final Key<Duration> ALARM_AFTER = KEYS.live(
            "backup.alarm-after",
            new Kind.Time(Kind.Time.Unit.S, Duration.ZERO, Duration.ofDays(730)),
            Duration.ZERO,
            "Age of the newest scheduled backup at which an alarm is raised. 0: twice `backup.every`.");

    public static final Key<String> RESTORE = KEYS.fixed(
            "restore",
            ADDRESS,
            "",
            "Backup with which a new cluster [begins](../operate/backups.md#restore-a-cluster), the same on all nodes of `join`. Counts only when the cluster is formed.");

    private BackupKeys() {}
}
