package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// `quorate import --follow`: has a [Follower] for each master, shows their lag, and compares both sides at the switch.
public final class Following {
    private static final int LEFTOVER_NAMES_MAX = 100_000;
    private static final long LOOK_MILLIS = 1_000;
    private static final long CATCH_UP_MILLIS = 20;

    /// So many keys are read again within a second.
    private static final int DOUBTS_FEW = 2_000;

    /// Longest time at the switch in which a follower comes no closer.
    private static final long STALL_NANOS = 30_000_000_000L;

    /// Least time between two lines about a target that does not answer.
    private static final long TROUBLE_NANOS = 10_000_000_000L;

    /// The offset that a master has had at a time.
    private record Sample(long nanos, long offset) {}

    private final Server from;
    private final Follower.Shared shared;
    private final boolean isTerminal;
    private final PrintWriter out;
    private final CountDownLatch switching = new CountDownLatch(1);
    private final SortedMap<String, Follower> followers = new TreeMap<>();

    /// The samples that are not applied yet, by the name of their follower.
    private final Map<String, Deque<Sample>> samples = new TreeMap<>();

    /// The beginning of the names of the followers: no other import has it, even with the same addresses.
    private String prefix = "";

    private String status = "";
    private boolean wasKnown;
    private boolean wasCaughtUp;
    private long troubleNanos = System.nanoTime() - TROUBLE_NANOS;

    /// @param folder this import's own, for the names of the keys and for the stream that is not applied yet
    public Following(
            Server from, Server to, Databases.Choice choice, Path folder, boolean isTerminal, PrintWriter out) {
        this.from = from;
        this.isTerminal = isTerminal;
        this.out = out;
        shared = new Follower.Shared(to, choice, folder, new Leftovers(LEFTOVER_NAMES_MAX), this::say, this::waitsOn);
    }

    /// Has [#run] catch up, compare both sides, and return. Any thread may call it.
    public void switchOver() {
        switching.countDown();
    }

    /// @return whether both sides are equal at the switch
    public boolean run() throws IOException {
        Ledger.prepare(shared.folder());
        try (var lock = FileChannel.open(
                shared.folder().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null)
                throw new MigrationException(
                        "another import follows " + from + " to " + shared.to() + ": end it first");
            Path id = shared.folder().resolve("id");
            if (Files.notExists(id)) Files.writeString(id, UUID.randomUUID().toString());
            prefix = HexFormat.of()
                    .toHexDigits(new Digest()
                            .add(Files.readString(id))
                            .add(from + " " + shared.choice().number() + " " + shared.to())
                            .take());
            List<Master> masters = Master.at(from);
            check(masters);
            arrange(masters);
            while (!switching.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) look();
            return finish();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            for (Follower follower : followers.values()) follower.close();
        }
    }

    private void check(List<Master> masters) throws IOException {
        if (shared.to().database().isPresent() && shared.choice().number().isEmpty()) {
            throw new MigrationException(
                    shared.to() + " is one database: choose the one to follow with --db, or name none in --to");
        }
        shared.to().connect().close();
        try (RespClient source = masters.getFirst().server().connect(0);
                var targets = new Targets(shared.to(), shared.choice(), _ -> false)) {
            Master.offsetOf(source.ask("ROLE"));
            targets.require(
                    Databases.of(source.text("INFO"), shared.choice()).chosen().keySet());
        }
    }

    /// Gives each master a follower. A master that has replaced another one goes on from that one's mark. If slots have
    /// moved, the keys of the masters concerned are copied anew: their streams have no common order.
    private void arrange(List<Master> masters) throws IOException {
        SortedMap<String, Master> wanted = new TreeMap<>();
        for (Master master : masters) {
            wanted.put(
                    prefix
                            + HexFormat.of().toHexDigits((int)
                                    new Digest().add(master.slots()).take()),
                    master);
        }
        for (String name : List.copyOf(followers.keySet())) {
            if (!Objects.requireNonNull(followers.get(name)).master().equals(wanted.get(name)))
                Objects.requireNonNull(followers.remove(name)).close();
        }
        try (DirectoryStream<Path> journals = Files.newDirectoryStream(shared.folder(), prefix + "*.keys")) {
            for (Path journal : journals) {
                String name = String.valueOf(journal.getFileName()).replace(".keys", "");
                if (wanted.containsKey(name)) continue;
                try (var former = new Follower(masters.getFirst(), name, shared)) {
                    former.forget(true);
                }
            }
        }
        for (var each : wanted.entrySet()) {
            if (followers.containsKey(each.getKey())) continue;
            var follower = new Follower(each.getValue(), each.getKey(), shared);
            followers.put(each.getKey(), follower);
            say("following " + each.getValue().server());
            follower.start();
        }
    }

    /// Follows the failovers and moves of a Redis Cluster, as the first of its masters that answers knows them.
    private void followCluster() throws IOException {
        for (Follower follower : List.copyOf(followers.values())) {
            if (!follower.master().isOfCluster()) return;
            List<Master> masters;
            try {
                masters = Master.at(follower.master().server());
            } catch (IOException _) {
                continue;
            }
            arrange(masters);
            return;
        }
    }

    private void look() throws IOException {
        followCluster();
        long now = System.nanoTime();
        long bytes = 0;
        long nanos = 0;
        boolean isKnown = true;
        for (var each : followers.entrySet()) {
            Follower follower = each.getValue();
            follower.check();
            Deque<Sample> its = samples.computeIfAbsent(each.getKey(), _ -> new ArrayDeque<>());
            try {
                if (follower.applied() >= 0)
                    its.add(new Sample(now, follower.master().offset()));
            } catch (IOException _) {
                isKnown = false; // the follower says why
            }
            long applied = follower.applied();
            isKnown &= applied >= 0;
            its.removeIf(sample -> applied < 0 || sample.offset() <= applied);
            bytes += its.isEmpty() ? 0 : its.getLast().offset() - applied;
            nanos = Math.max(nanos, its.isEmpty() ? 0 : now - its.getFirst().nanos());
        }
        String lag = isKnown
                ? String.format(Locale.ROOT, "lag %,d bytes, %d s", bytes, TimeUnit.NANOSECONDS.toSeconds(nanos))
                : "not caught up";
        long doubtCount =
                followers.values().stream().mapToLong(Follower::doubtCount).sum();
        if (doubtCount > 0) lag += String.format(Locale.ROOT, ", %,d keys to read again", doubtCount);
        show(String.format(
                Locale.ROOT,
                "%s; %,d keys copied, %,d commands read",
                lag,
                followers.values().stream().mapToLong(Follower::copiedCount).sum(),
                followers.values().stream().mapToLong(Follower::commandCount).sum()));
        // A lag in seconds shows from the second look on.
        boolean isClose = isKnown && (wasKnown || bytes == 0) && nanos == 0 && doubtCount < DOUBTS_FEW;
        wasKnown = isKnown;
        if (!isClose || wasCaughtUp) return;
        wasCaughtUp = true;
        shared.leftovers().lines().forEach(this::say);
        say("caught up. To switch, stop the writers, then press Ctrl-C or send SIGTERM");
    }

    private boolean finish() throws IOException, InterruptedException {
        followCluster();
        for (Follower follower : followers.values()) {
            if (catchesUp(follower)) continue;
            say("stopped before the target had all writes of "
                    + follower.master().server() + ": stop its writers, and run the same command again to go on");
            return false;
        }
        for (Follower follower : followers.values()) follower.stop();
        Files.writeString(shared.switched(), "");
        say(
                "switched: the target has all writes up to now. Comparing all keys; one that is written meanwhile will differ");
        try (var targets = new Targets(shared.to(), shared.choice(), _ -> false)) {
            boolean isEqual = new Comparison(targets, shared.choice(), out).run(followers.values(), isTerminal);
            shared.leftovers().lines().forEach(this::say);
            if (!isEqual) {
                say(
                        "unless clients write here already, run the same command again: it goes on, and copies these keys anew");
                return false;
            }
        }
        for (Follower follower : followers.values()) follower.forget(false);
        Files.deleteIfExists(shared.switched());
        return shared.leftovers().refusalCount() == 0;
    }

    /// Waits until a follower has all that its master has now.
    private boolean catchesUp(Follower follower) throws IOException, InterruptedException {
        long offset = follower.applied() < 0 ? 0 : follower.master().offset();
        long least = Long.MAX_VALUE;
        for (long since = System.nanoTime(); follower.settled() < offset; Thread.sleep(CATCH_UP_MILLIS)) {
            follower.check();
            long behind = Math.max(0, offset - follower.applied());
            long left = behind > 0 ? behind + Integer.MAX_VALUE : follower.doubtCount();
            if (left < least) since = System.nanoTime();
            least = Math.min(least, left);
            if (follower.applied() < 0 || System.nanoTime() - since > STALL_NANOS) return false;
        }
        return true;
    }

    private synchronized boolean waitsOn(String trouble) {
        if (System.nanoTime() - troubleNanos >= TROUBLE_NANOS) {
            troubleNanos = System.nanoTime();
            say("waiting for " + shared.to() + ": " + trouble);
        }
        return switching.getCount() > 0;
    }

    private synchronized void say(String line) {
        out.println((isTerminal ? "\r\u001b[K" : "") + line);
        out.flush();
    }

    private synchronized void show(String line) {
        if (isTerminal) out.print("\r\u001b[K" + line);
        else if (!line.equals(status)) out.println(line);
        status = line;
        out.flush();
    }
}
