package io.quorate.tools.chaos;

import io.quorate.cli.cluster.AnyNode;
import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.ClusterWorkload;
import io.quorate.cli.status.AdminPort;
import io.quorate.cli.workload.Changes;
import io.quorate.cli.workload.Finding;
import io.quorate.cli.workload.Session;
import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// All checked clients of a [RealSizeRun], on a table of every kind, and an open console.
final class Clients implements AutoCloseable {
    /// The tables beside `default` that promise linearizability, each with its options.
    private static final List<String> LINEARIZABLE = List.of(
            "five n=5", "zoned zones=spread", "leased reads=lease", "one partition=one", "sorted partition=range");

    private static final List<String> CONSOLE =
            List.of("overview", "history", "tables", "activity", "tables/default/partitions", "tables/carts/losses");
    private static final Duration PAUSE = Duration.ofMillis(100);

    /// Each write takes three more requests after the fault, and these must not fall behind on a small machine.
    private static final Duration LEDGER_PAUSE = Duration.ofMillis(500);

    /// It shares the partitions of `default`, so they split under it. Its events are trimmed within the hour.
    private static final String FEED_TABLE = "fed changes=15m";

    /// A cluster with one fault at a time that refuses a request for so long hangs.
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final int ANSWER_MILLIS = 15_000;

    private final ClusterProcesses cluster;
    private final Consumer<String> wrong;
    private final ClusterWorkload histories;
    private final List<Ledger> ledgers = Ledger.KINDS.stream().map(Ledger::new).toList();
    private final Sums sums;
    private final Changes feed = new Changes("fed");
    private final AtomicLong pageCount = new AtomicLong();
    private final Tide tide = new Tide();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
    private volatile boolean isOver;
    private int clientCount;
    private int episodeCount;

    /// Creates the tables. Each takes a search through all keys, so this is done before there are many.
    static void createTables(Session operator) throws IOException {
        List<String> tables = Stream.of(
                        LINEARIZABLE,
                        Ledger.KINDS.stream()
                                .map(kind -> kind.table() + " " + kind.options())
                                .toList(),
                        Sums.TABLES,
                        List.of(Tide.TABLE, FEED_TABLE))
                .flatMap(List::stream)
                .toList();
        for (String table : tables) {
            // An attempt without a reply may have created it.
            String name = table.split(" ", 2)[0];
            try {
                var _ = operator.askLine("TABLE CREATE " + table);
            } catch (IOException refused) {
                if (!String.valueOf(refused.getMessage()).contains("there is a table " + name + " already"))
                    throw refused;
            }
        }
    }

    /// Starts the clients.
    ///
    /// @param wrong receives failed checks, on any thread
    Clients(ClusterProcesses cluster, Ballast ballast, SplittableRandom random, Consumer<String> wrong) {
        this.cluster = cluster;
        this.wrong = wrong;

        List<String> prefixes = Stream.concat(
                        Stream.of(""), LINEARIZABLE.stream().map(table -> table.split(" ", 2)[0] + ":"))
                .toList();
        histories = ClusterWorkload.start(cluster, random.split(), prefixes).sparing();
        for (Ledger ledger : ledgers) repeat(LEDGER_PAUSE, Duration.ZERO, ledger::step);
        sums = new Sums(prefixes, random.split());
        repeat(PAUSE, Duration.ZERO, sums::step);
        repeat(PAUSE, PATIENCE, ballast::step);
        repeat(PAUSE, PATIENCE, tide::step);
        repeat(PAUSE, Duration.ZERO, client -> client.attempt(feed::write));
        repeat(PAUSE, PATIENCE, client -> feed.read(client, " BLOCK 1000"));
        repeat(Duration.ofSeconds(2), Duration.ZERO, _ -> viewConsole());
    }

    /// A client that repeats its requests until a fault is over.
    ///
    /// @param first the node to begin with
    static Session patient(ClusterProcesses cluster, int first) {
        return session(cluster, first, PATIENCE);
    }

    private static Session session(ClusterProcesses cluster, int first, Duration patience) {
        return new Session(new AnyNode(cluster, ANSWER_MILLIS), first, () -> System.nanoTime() / 1_000, patience);
    }

    /// Has a client repeat a step on a thread of its own, until [#close] or until a check of the step fails.
    private void repeat(Duration pause, Duration patience, Session.Step step) {
        Session client = session(cluster, clientCount++, patience);
        threads.execute(() -> {
            try (client) {
                while (!isOver) {
                    step.run(client);
                    Thread.sleep(pause);
                }
            } catch (IOException failure) {
                wrong.accept(String.valueOf(failure.getMessage()));
            } catch (InterruptedException | RuntimeException failure) {
                wrong.accept(failure.toString());
            }
        });
    }

    private void viewConsole() {
        for (String page : CONSOLE) {
            try {
                AdminPort.Answer answer = cluster.admin(0).get("/api/v1/" + page);
                if (answer.isOk()) pageCount.incrementAndGet();
                else if (answer.status() != 503)
                    wrong.accept("the console's " + page + " has status " + answer.status() + ": " + answer.body());
            } catch (IOException down) {
                return;
            }
        }
    }

    /// Checks the histories so far, and begins new ones. Works during a fault.
    ///
    /// @param slow see [ClusterWorkload#violations(Consumer)]
    /// @return the longest time since the last call in which none of these clients was answered
    Duration checkHistories(Consumer<String> slow) throws InterruptedException {
        histories.use(Integer.toString(++episodeCount));
        histories.violations(slow).forEach(wrong);
        return histories.takeLongestSilence();
    }

    /// Checks what the other tables have kept, once the cluster is whole again.
    void checkLosses(Set<Ledger.Harm> harms) throws InterruptedException {
        List<Thread> checks = ledgers.stream()
                .map(ledger -> Thread.ofPlatform().start(() -> check(ledger, harms)))
                .toList();
        for (Thread check : checks) check.join();
    }

    private void check(Ledger ledger, Set<Ledger.Harm> harms) {
        try (var client = patient(cluster, ledgers.indexOf(ledger))) {
            ledger.check(client, harms);
        } catch (IOException | RuntimeException failure) {
            wrong.accept(String.valueOf(failure.getMessage()));
        }
    }

    /// Compares the mirror of the change feed with its table, after [#close].
    ///
    /// @return a sentence about what was checked
    String checkFeed(Session client) throws IOException {
        Finding finding = feed.check(client);
        if (finding.verdict() != Finding.Verdict.HOLDS) throw new IOException("change feed: " + finding.explanation());
        return finding.explanation();
    }

    /// The report of all checks, valid after [#close]. A check that had nothing to look at counts as failed.
    String summary() {
        var table = new TextTable("table", "options", "writes checked", "lost or evicted, as allowed");
        ledgers.forEach(ledger -> table.add(ledger.words()));
        if (!ledgers.stream().allMatch(Ledger::hasKeptMost)) wrong.accept("a table has not kept most of its writes");
        if (histories.outcomes().answered() == 0) wrong.accept("no linearizable table has answered");
        if (sums.checkedCount() == 0) wrong.accept("the bank or a counter has never answered");
        if (pageCount.get() == 0) wrong.accept("the console has never answered");
        if (tide.turnCount() < 2) wrong.accept("table tide has not both split and merged");
        return table + "\n\nlinearizable tables: " + histories.outcomes().answered() + " requests checked\n"
                + "bank and counters: at least " + sums.checkedCount() + " of each request\n"
                + "console: " + pageCount + " pages\n"
                + "table tide has split or merged to the end " + tide.turnCount() + " times";
    }

    @Override
    public void close() {
        isOver = true;
        threads.close();
        histories.close();
    }
}
