package io.quorate.cli.applications;

import io.quorate.cli.clients.Packages;
import java.nio.file.Path;
import java.util.List;

/// An application that is built on Redis.
///
/// @param task what it does
/// @param command command that runs its script in `src/test/applications`
record Application(String name, Task task, List<String> command) {
    /// The main job of an application.
    enum Task {
        /// Runs jobs of a queue.
        JOBS,
        /// Takes and returns a lock.
        LOCKS,
        /// Counts requests.
        LIMITS,
        /// Sends messages.
        MESSAGES
    }

    // Debian's own interpreters have Debian's packages; others on the path do not.
    private static final String PYTHON = "/usr/bin/python3";
    private static final String RUBY = "/usr/bin/ruby";
    private static final String PHP = "/usr/bin/php";

    static final List<Application> ALL = List.of(
            new Application("BullMQ", Task.JOBS, List.of("node", "bullmq.mjs")),
            new Application("Bull", Task.JOBS, List.of("node", "bull.mjs")),
            new Application("bee-queue", Task.JOBS, List.of("node", "bee-queue.mjs")),
            new Application("node-resque", Task.JOBS, List.of("node", "node-resque.mjs")),
            new Application("rq", Task.JOBS, List.of(PYTHON, "rq_jobs.py")),
            new Application("Celery", Task.JOBS, List.of(PYTHON, "celery_jobs.py")),
            new Application("Sidekiq", Task.JOBS, List.of(RUBY, "sidekiq_jobs.rb")),
            new Application("Symfony Messenger", Task.JOBS, List.of(PHP, "symfony_messenger.php")),
            new Application("redlock", Task.LOCKS, List.of("node", "redlock.mjs")),
            new Application("redis-semaphore", Task.LOCKS, List.of("node", "redis-semaphore.mjs")),
            new Application("redis-py's lock", Task.LOCKS, List.of(PYTHON, "redis_py_lock.py")),
            new Application("django-redis", Task.LOCKS, List.of(PYTHON, "django_redis_cache.py")),
            new Application("phpredis sessions", Task.LOCKS, List.of(PHP, "phpredis_sessions.php")),
            new Application("rate-limiter-flexible", Task.LIMITS, List.of("node", "rate-limiter-flexible.mjs")),
            new Application("rate-limit-redis", Task.LIMITS, List.of("node", "rate-limit-redis.mjs")),
            new Application("limits", Task.LIMITS, List.of(PYTHON, "limits_py.py")),
            new Application("socket.io's adapter", Task.MESSAGES, List.of("node", "socket-io.mjs")),
            new Application("socket.io's sharded adapter", Task.MESSAGES, List.of("node", "socket-io-sharded.mjs")),
            new Application("socket.io's streams adapter", Task.MESSAGES, List.of("node", "socket-io-streams.mjs")),
            new Application("Redisson", Task.MESSAGES, java("RedissonCounters.java")),
            new Application("Spring Session", Task.MESSAGES, java("SpringSessions.java")));

    boolean isJava() {
        return command.getLast().endsWith(".java");
    }

    private static List<String> java(String script) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", Packages.JARS + "/*", script);
    }
}
