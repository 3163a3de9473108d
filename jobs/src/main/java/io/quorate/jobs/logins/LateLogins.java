package io.quorate.jobs.logins;

import io.quorate.client.Level;
import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Reply;
import io.quorate.client.Request;
import io.quorate.jobs.query.StoreOptions;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.StructType;

/// Both ways of being late, played on a real cluster. Each printed count comes from a job over the stored logins.
final class LateLogins {
    private static final String TABLE = "logins";
    private static final String STREAM = TABLE + ":web";
    private static final int DAYS = 3;
    private static final int USERS = 1_000;
    private static final int LAST_MINUTE_USERS = 40;
    private static final int OFFLINE_USERS = 25;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Run run;
    private final TrialCluster cluster;
    private final LocalDate yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1);
    /// The job asks n3, which is cut off for a while.
    private final ActiveUsers job;

    LateLogins(Run run, TrialCluster cluster) {
        this.run = run;
        this.cluster = cluster;
        job = new ActiveUsers(StoreOptions.at(cluster.address(3)), TABLE, "user", "time", "active_users");
    }

    void play() throws IOException, InterruptedException {
        try (var application = QuorateClient.connect(cluster.address(1));
                var reader = QuorateClient.connect(cluster.address(3))) {
            application.tables().createIfMissing(TABLE).orThrow();
            for (int ago = 0; ago < DAYS; ago++) logIn(application, yesterday.minusDays(ago), LocalTime.NOON, 0, USERS);
            awaitCopy(reader);
            notVisibleYet(application, reader);
            notArrivedYet(application, reader);
        }
        run.report("both ways of being late were played");
    }

    private void notVisibleYet(QuorateClient application, QuorateClient reader)
            throws IOException, InterruptedException {
        int truth = USERS + LAST_MINUTE_USERS;
        run.print("1. A write is not visible yet. " + Figures.count(USERS) + " users logged in on " + yesterday
                + ". Then n3 is cut off,\n   and n1 acknowledges the logins of " + LAST_MINUTE_USERS
                + " more, at 23:59. The job reads at n3.");
        cluster.command("partition", "n3", "/", "n1", "n2");
        logIn(application, yesterday, LocalTime.of(23, 59), USERS, truth);
        Instant cutOff = Instant.now();
        verdict("its own copy, no watermark", countInOwnCopy(reader), truth);
        try {
            reader.awaitComplete(TABLE, cutOff, Duration.ofSeconds(1));
            throw new Refusal("the watermark has passed writes that n3 lacks");
        } catch (QuorateException incomplete) {
            String reason = String.valueOf(incomplete.getMessage())
                    .replaceFirst(".*, and it waits", "it waits")
                    .replaceFirst("; .*", "; ...");
            line("with the watermark", "no count: " + reason);
        }
        cluster.command("heal");
        verdict("the same, once n3 is back", users(job.update(run, cutOff, PATIENCE), yesterday), truth);
    }

    private void notArrivedYet(QuorateClient application, QuorateClient reader) {
        LocalDate day = yesterday.minusDays(1);
        int truth = USERS + OFFLINE_USERS;
        run.print("\n2. An event arrives late. " + OFFLINE_USERS + " phones were offline, and only now send logins of "
                + day + ".\n   No watermark can foresee them; LATENESS shows which day they changed.");
        logIn(application, day, LocalTime.of(18, 0), USERS, truth);
        Reply stored = reader.read("HGET", job.into() + ":" + day, "users");
        verdict("the stored report", Long.parseLong(stored.text()), truth);
        ActiveUsers.Report report = job.update(run, Instant.now(), PATIENCE);
        verdict("look-back, " + report.counted() + " of " + report.days().size() + " days", users(report, day), truth);
    }

    /// Writes a login for each user in a range. A login may be sent again, because a user counts once.
    private static void logIn(QuorateClient application, LocalDate day, LocalTime time, int from, int to) {
        String at = day.atTime(time).toInstant(ZoneOffset.UTC).toString();
        List<Request> open = IntStream.range(from, to)
                .mapToObj(user -> Request.of("XADD", STREAM, "*", "user", "user" + user, "time", at))
                .toList();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!open.isEmpty()) {
            List<Outcome> outcomes = application.writeAll(open);
            if (System.nanoTime() - deadline > 0) outcomes.forEach(Outcome::orThrow);
            open = IntStream.range(0, open.size())
                    .filter(i -> !(outcomes.get(i) instanceof Outcome.Applied))
                    .mapToObj(open::get)
                    .toList();
        }
    }

    /// Waits until n3 has the first logins, so that it lacks only those of the last minute.
    private static void awaitCopy(QuorateClient reader) throws InterruptedException {
        long all = reader.read("XLEN", STREAM).number();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (lengthInOwnCopy(reader) < all) {
            if (System.nanoTime() - deadline > 0) throw new Refusal("n3 does not copy the logins");
            Thread.sleep(20);
        }
    }

    /// The number of logins in the copy of n3; 0 while that copy is too new to answer, so that n3 asks the leader.
    private static long lengthInOwnCopy(QuorateClient reader) {
        List<Reply> answer = reader.read(
                        Request.of("WITHRECEIPT", "XLEN", STREAM).at(Level.EVENTUAL))
                .list();
        return answer.get(1).get("answered-by").text().equals("n3")
                ? answer.get(0).number()
                : 0;
    }

    /// The mistake: a count over whatever a replica has at this moment.
    private long countInOwnCopy(QuorateClient reader) {
        List<Row> logins = new ArrayList<>();
        for (Reply entry : reader.read(Request.of("XRANGE", STREAM, "-", "+").at(Level.EVENTUAL))
                .list()) {
            Reply fields = entry.list().get(1);
            logins.add(RowFactory.create(
                    fields.get("user").text(), Instant.parse(fields.get("time").text())));
        }
        var rows = run.spark().createDataFrame(logins, StructType.fromDDL("user STRING, time TIMESTAMP"));
        return ActiveUsers.count(rows, Set.of(yesterday)).getOrDefault(yesterday, 0L);
    }

    private static long users(ActiveUsers.Report report, LocalDate day) {
        return report.days().stream()
                .filter(each -> each.day().equals(day))
                .mapToLong(ActiveUsers.Day::users)
                .sum();
    }

    private void verdict(String way, long users, long truth) {
        line(
                way,
                Figures.count(users, "user")
                        + (users == truth ? ": right" : ": wrong, " + (truth - users) + " missing"));
    }

    private void line(String way, String result) {
        run.print("     " + way + " ".repeat(Math.max(2, 29 - way.length())) + result);
    }
}
