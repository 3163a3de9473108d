package io.quorate.jobs.logins;

import io.quorate.jobs.query.StoreOptions;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.JobCommand;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate batch active-users`.
@Command(
        name = "active-users",
        description = {
            "Counts the users of each day, although logins are late.",
            "Waits for the watermark, and counts only the days that changed since its last run. Without a table, it"
                    + " starts a cluster of its own, and shows how a count goes wrong in both ways."
        })
public final class ActiveUsersCommand extends JobCommand {
    private static final int WAIT_SECONDS = 60;

    @Parameters(paramLabel = "TABLE", arity = "0..1", description = "The table of logins.")
    private @Nullable String table;

    @Option(names = "--user-column", paramLabel = "FIELD", description = "The field with the user (default: user).")
    private @Nullable String userField;

    @Option(
            names = "--event-time",
            paramLabel = "FIELD",
            description = "The field with the time of a login (default: the id of a stream's entry).")
    private @Nullable String timeField;

    @Option(names = "--into", paramLabel = "TABLE", description = "The table of the report (default: active_users).")
    private @Nullable String into;

    @Option(
            names = "--complete-up-to",
            paramLabel = "TIME",
            description = "Count the days before this time, such as 2026-12-20T00:00Z (default: now).")
    private @Nullable OffsetDateTime upTo;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Longest wait for the watermark (default: " + WAIT_SECONDS + ").")
    private @Nullable Integer waitSeconds;

    @Mixin
    private StoreOptions store;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (table == null) demonstrate();
        else update(table);
        return 0;
    }

    private void demonstrate() throws IOException, InterruptedException {
        refuseIf(
                store.isGiven()
                        || Stream.of(userField, timeField, into, upTo, waitSeconds)
                                .anyMatch(Objects::nonNull),
                "these options need a TABLE of logins");
        refuseIf(!isLocal(), "--master needs a TABLE of logins");
        // The nodes start while Spark does.
        try (var cluster = TrialCluster.launch();
                Run run = start()) {
            run.note("starting three nodes, which are removed at the end ...");
            cluster.awaitReady();
            new LateLogins(run, cluster).play();
        }
    }

    private void update(String logins) throws IOException {
        int seconds = waitSeconds == null ? WAIT_SECONDS : waitSeconds;
        checkBounds("--wait", seconds, Duration.ofDays(1).toSeconds());
        String target = into == null ? "active_users" : into;
        refuseIf(target.equals(logins), "--into must name another table");
        var job = new ActiveUsers(store, logins, userField == null ? "user" : userField, timeField, target);
        try (Run run = start()) {
            ActiveUsers.Report report =
                    job.update(run, upTo == null ? Instant.now() : upTo.toInstant(), Duration.ofSeconds(seconds));
            var days = new TextTable("day", "users", "this run");
            for (ActiveUsers.Day day : report.days()) {
                days.add(day.day().toString(), Figures.count(day.users()), day.isCounted() ? "counted" : "unchanged");
            }
            run.print(days.toString());
            run.note("99 % of the logins arrived within "
                    + words(report.lateness().p99()) + ", all within "
                    + words(report.lateness().max()));
            run.report(report.counted() + " of " + Figures.count(report.days().size(), "day") + " counted, in table "
                    + target);
        }
    }

    /// A duration, rounded up.
    private static String words(Duration duration) {
        long seconds = Math.max(0, (duration.toMillis() + 999) / 1_000);
        if (seconds < 120) return seconds + " s";
        return seconds < 7_200 ? (seconds + 59) / 60 + " min" : (seconds + 3_599) / 3_600 + " h";
    }
}
