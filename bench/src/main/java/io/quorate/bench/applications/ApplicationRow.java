package io.quorate.bench.applications;

/// The loads, in the order of the report.
enum ApplicationRow {
    BULLMQ("BullMQ jobs, no hash tag"),
    SIDEKIQ("Sidekiq jobs"),
    CELERY("Celery tasks with results"),
    INDEX("MULTI of HSET post:i and ZADD timeline"),
    MULTI("MULTI of two keys, one connection"),
    MULTI_32("MULTI of two keys, 32 connections"),
    MSET("MSET of 20"),
    MGET("MGET of 20, a tenth MSET"),
    SET("SET, one connection"),
    PIPE("SET by redis-cli --pipe"),
    /// Measured by [FirstMinute].
    START("the first minute of dev");

    private final String title;

    ApplicationRow(String title) {
        this.title = title;
    }

    /// The name in tables.
    String title() {
        return Names.of(this) + ": " + title;
    }

    /// True if all callers use some of the same keys, which a cluster can gather.
    boolean sharesKeys() {
        return this == BULLMQ || this == SIDEKIQ || this == CELERY || this == INDEX;
    }
}
