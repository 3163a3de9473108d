package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.S3Server;
import io.quorate.cli.cluster.SystemCommand;
import io.quorate.cli.workload.Session;
import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/// Five nodes with two shards each and more data than memory, under [Clients], a [JobQueue] and scheduled backups.
/// Short [Fault]s take turns with [Upheaval]s. One node is affected at a time, which all tables tolerate.
///
/// The first node keeps its disk, and after the first quarter its process, so that its resources can be compared.
final class RealSizeRun {
    /// A node's memory, of which two fifths are heap, as the launcher would have it.
    private static final int MEMORY_MEGABYTES = 400;

    /// The data of which each of five nodes holds three times its memory.
    static final int USUAL_DATA_MEGABYTES = 5 * MEMORY_MEGABYTES;

    /// The flags that `dist/node-options.sh` gives a node of that size. They spare it most full collections.
    private static final List<String> SMALL_NODE = List.of(
            "-Xmn48m",
            "-XX:SurvivorRatio=3",
            "-XX:TargetSurvivorRatio=90",
            "-XX:MaxTenuringThreshold=2",
            "-Dquorate.unreported-heap-bytes=" + (48 << 20) / 10,
            "-XX:MetaspaceSize=64m",
            "-XX:TrimNativeHeapInterval=10000");

    private static final int NODES = 5;
    private static final int WATCHED = 0;
    private static final int FAULTS_A_ROUND = 3;
    private static final Duration EPISODE = Duration.ofSeconds(15);
    private static final String BACKUPS = "chaos";

    private final Duration time;
    private final int dataMegabytes;
    private final SplittableRandom random;
    private final Path checkout;
    private final Path folder;
    private final PrintWriter out;
    private final List<String> wrong = new CopyOnWriteArrayList<>();
    private long beganNanos = System.nanoTime();

    /// @param time that of the faults; the run goes on until each kind of [Upheaval] has ended once
    /// @param checkout the one with the job queue's scripts
    /// @param folder for the output of all processes, and for the backups
    RealSizeRun(Duration time, int dataMegabytes, long seed, Path checkout, Path folder, PrintWriter out) {
        this.time = time;
        this.dataMegabytes = dataMegabytes;
        random = new SplittableRandom(seed);
        this.checkout = checkout;
        this.folder = folder;
        this.out = out;
    }

    /// @return the failed checks; empty if all passed
    /// @throws IOException if a program is missing, or the cluster does not start
    List<String> run() throws IOException, InterruptedException {
        JobQueue.install(checkout, folder.resolve("queue"));
        try (var around = Surroundings.open(NODES + 1, 2_048 + 4 * dataMegabytes, folder);
                var backups = S3Server.start(folder.resolve("s3"), around.ownAddress());
                var cluster = start(around, backups);
                var operator = Clients.patient(cluster, WATCHED)) {
            around.whyNot().ifPresent(why -> say("no network faults, no loss of power and no full disk: " + why));
            try {
                var rounds = new Rounds(cluster, around, operator);
                // The names of backups begin with their times.
                String begun = BACKUPS + "/" + Instant.now().toString().replace(':', '-');
                rounds.run();
                boolean hasBackup = backups.keys(BACKUPS).stream()
                        .anyMatch(key -> key.endsWith("/BACKUP") && key.compareTo(begun) > 0);
                // A failed check ends the rounds, maybe before a backup was due.
                if (!hasBackup && wrong.isEmpty()) fail("no backup has been completed since the faults began");
            } catch (IOException | IllegalStateException failure) {
                fail(String.valueOf(failure.getMessage()));
            }
            for (int node = 0; node < cluster.size(); node++) checkLog(cluster.log(node));
        }
        return List.copyOf(wrong);
    }

    private ClusterProcesses start(Surroundings around, S3Server backups) throws IOException {
        List<String> flags = new ArrayList<>(Resources.MEASURABLE);
        flags.addAll(List.of("-Dquorate.memory=" + MEMORY_MEGABYTES + "m", "-Xmx" + MEMORY_MEGABYTES * 2 / 5 + "m"));
        flags.addAll(SMALL_NODE);
        backups.properties().forEach((name, value) -> flags.add("-D" + name + "=" + value));
        List<String> options = List.of(
                "--set=shards=2",
                "--set=repair-after=60s",
                "--set=backup.to=s3://" + S3Server.BUCKET + "/" + BACKUPS,
                "--set=backup.every=" + time.dividedBy(3).toSeconds() + "s",
                "--set=backup.keep=1");
        return ClusterProcesses.startAsUsersDo(around.sites().subList(0, NODES), folder, flags, options);
    }

    /// A node prints a stack trace only for what it has not expected.
    private void checkLog(Path log) throws IOException {
        List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        IntStream.range(1, lines.size())
                .filter(line ->
                        lines.get(line).startsWith("\tat ") || lines.get(line).contains("OutOfMemoryError"))
                .findFirst()
                .ifPresent(line -> fail(log + " has an exception near line " + line + ": " + lines.get(line - 1)));
    }

    private final class Rounds {
        private final ClusterProcesses cluster;
        private final Surroundings around;
        private final Session operator;
        private final Upheaval.Stage stage;
        private final Clients clients;
        private final Ballast ballast = new Ballast((long) dataMegabytes << 20, random.split());
        private final ArrayDeque<Upheaval> upheavals = new ArrayDeque<>();
        private final TextTable resources =
                new TextTable("node", "after", "threads", "files", "resident MB", "heap MB", "buffers MB");
        private long checkedNanos = System.nanoTime();
        private int deckCount;
        private Duration silence = Duration.ZERO;

        Rounds(ClusterProcesses cluster, Surroundings around, Session operator) throws IOException {
            this.cluster = cluster;
            this.around = around;
            this.operator = operator;
            stage = new Upheaval.Stage(cluster, around, operator, this::pass);
            Clients.createTables(operator);
            ballast.fill(operator);
            say(clock() + "  " + dataMegabytes + " MiB are written");
            clients = new Clients(cluster, ballast, random.split(), RealSizeRun.this::fail);
        }

        void run() throws IOException, InterruptedException {
            try (clients;
                    var queue = JobQueue.start(folder.resolve("queue"), cluster.address(WATCHED))) {
                beganNanos = System.nanoTime();
                roundsUntil(time.multipliedBy(5).dividedBy(8));
                Resources settled = measure();
                long settledBytes = diskBytes();
                roundsUntil(time);
                while (deckCount == 1 && !upheavals.isEmpty() && wrong.isEmpty()) roundsUntil(time);
                for (String grown : measure().growthSince(settled)) fail("n1: " + grown + " grew");
                long bytes = diskBytes();
                say("disk space of all nodes: " + (settledBytes >> 20) + " MiB, then " + (bytes >> 20) + " MiB");
                if (bytes > settledBytes * 5 / 4 + (NODES * 256L << 20)) fail("the disk space grew");
                say("job queue: " + queue.finish());
            }
            checkHistories();
            say("change feed: " + clients.checkFeed(operator));
            ballast.checkAll(operator);
            say("\n" + clients.summary() + "\n\n" + resources);
        }

        private void roundsUntil(Duration end) throws IOException, InterruptedException {
            do {
                for (int i = 0; i < FAULTS_A_ROUND; i++) fault();
                upheaval();
            } while (elapsed().compareTo(end) < 0 && wrong.isEmpty());
        }

        private void fault() throws IOException, InterruptedException {
            Fault fault = Fault.drawn(random, around);
            boolean isSpared = fault.effect() == Fault.Effect.ENDS && elapsed().compareTo(time.dividedBy(4)) > 0;
            List<Integer> nodes = List.of(random.nextInt(isSpared ? WATCHED + 1 : 0, NODES));
            String at = clock();
            fault.begin(cluster, around, nodes);
            Thread.sleep(random.nextInt(200, 8_000));
            fault.end(cluster, around, nodes);
            cluster.awaitReady(nodes.getFirst());
            conclude(at, fault.of(nodes), fault == Fault.POWER ? Ledger.Harm.UNSYNCED_WRITES : Ledger.Harm.LEAD);
        }

        private void upheaval() throws IOException, InterruptedException {
            if (upheavals.isEmpty()) shuffle();
            Upheaval next = upheavals.remove();
            int node = next == Upheaval.JOIN || next == Upheaval.LEAVE ? NODES : random.nextInt(WATCHED + 1, NODES);
            String at = clock();
            next.befall(stage, node);
            stage.awaitRest(
                    "the replicas of", node, member -> member.condition().matches("fit|slow"));
            conclude(at, next.of(node), next == Upheaval.LOST_DISK ? Ledger.Harm.DISK : Ledger.Harm.LEAD);
        }

        /// Each kind comes once before any comes again. A node that has joined leaves next.
        private void shuffle() {
            List<Upheaval> kinds = new ArrayList<>(EnumSet.complementOf(EnumSet.of(Upheaval.LEAVE)));
            if (around.whyNot().isPresent()) kinds.remove(Upheaval.FULL_DISK);
            Collections.shuffle(kinds, random);
            kinds.add(kinds.indexOf(Upheaval.JOIN) + 1, Upheaval.LEAVE);
            upheavals.addAll(kinds);
            deckCount++;
        }

        private void conclude(String at, String what, Ledger.Harm harm) throws IOException, InterruptedException {
            stage.await("all nodes to be heard", now -> now.silentMembers().isEmpty());
            checkHistories();
            Set<Ledger.Harm> harms = EnumSet.of(Ledger.Harm.LEAD, harm);
            clients.checkLosses(harms);
            say(String.format(
                    Locale.ROOT,
                    "%s  %-50s until %s; nobody was answered for %.1f s",
                    at,
                    what,
                    clock().strip(),
                    (double) silence.toMillis() / 1e3));
            silence = Duration.ZERO;
        }

        private void checkHistories() throws InterruptedException {
            Duration latest = clients.checkHistories(stall -> say(clock() + "  slow: " + stall));
            silence = Collections.max(List.of(silence, latest));
            checkedNanos = System.nanoTime();
        }

        private Resources measure() throws IOException, InterruptedException {
            Resources its = Resources.of(cluster, WATCHED);
            resources.add(its.words(ClusterProcesses.name(WATCHED), clock()));
            return its;
        }

        private long diskBytes() throws IOException {
            long bytes = 0;
            for (int node = 0; node < cluster.size(); node++) {
                // Files come and go meanwhile, which `du` takes for an error.
                String said = SystemCommand.run(List.of(
                        "sh",
                        "-c",
                        "du -sk \"$0\" 2>/dev/null || :",
                        cluster.data(node).toString()));
                if (!said.isBlank()) bytes += Long.parseLong(said.split("\\s", 2)[0]) << 10;
            }
            return bytes;
        }

        private void pass(Duration length) throws InterruptedException {
            for (long left = length.toSeconds(); left > 0; left--) {
                Thread.sleep(Duration.ofSeconds(1));
                if (System.nanoTime() - checkedNanos > EPISODE.toNanos()) checkHistories();
            }
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }

    private String clock() {
        long seconds = elapsed().toSeconds();
        return String.format(Locale.ROOT, "%3d:%02d", seconds / 60, seconds % 60);
    }

    private void fail(String what) {
        wrong.add(what);
        say(clock() + "  WRONG: " + what);
    }

    private void say(String text) {
        out.println(text);
        out.flush();
    }
}
