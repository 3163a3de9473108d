package io.quorate.server.config;

import java.time.Duration;
import java.util.List;

/// The keys of backups in S3.
public final class BackupKeys {
    private static final Kind<String> ADDRESS = new Kind.Checked("`s3://bucket/path`", text -> {
        if (!text.isEmpty()) S3Address.parse(text);
    });

    public static final Key<String> TO = new Key<>(
            "backup.to",
            ADDRESS,
            "",
            true,
            false,
            "Place of [scheduled backups](../operate/backups.md#a-schedule), the same on all nodes. Empty: none are made.");

    public static final Key<Duration> EVERY = new Key<>(
            "backup.every",
            new Kind.Time(Kind.Time.Unit.S, Duration.ofSeconds(1), Duration.ofDays(365)),
            Duration.ofDays(1),
            true,
            false,
            "Interval of scheduled backups, counted from midnight UTC.");

    public static final Key<Long> KEEP = new Key<>(
            "backup.keep",
            new Kind.Count(1, 10_000),
            7L,
            true,
            false,
            "Number of scheduled backups that stay. Older ones are deleted once a new one is complete.");

    public static final Key<Duration> ALARM_AFTER = new Key<>(
            "backup.alarm-after",
            new Kind.Time(Kind.Time.Unit.S, Duration.ZERO, Duration.ofDays(730)),
            Duration.ZERO,
            true,
            false,
            "Age of the newest scheduled backup at which an alarm is raised. 0: twice `backup.every`.");

    public static final Key<String> RESTORE = new Key<>(
            "restore",
            ADDRESS,
            "",
            false,
            false,
            "Backup with which a new cluster [begins](../operate/backups.md#restore-a-cluster), the same on all nodes of `join`. Counts only when the cluster is formed.");

    private BackupKeys() {}

    static List<Key<?>> all() {
        return List.of(TO, EVERY, KEEP, ALARM_AFTER, RESTORE);
    }
}
