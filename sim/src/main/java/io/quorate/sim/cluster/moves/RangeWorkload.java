package io.quorate.sim.cluster.moves;

import io.quorate.core.command.Reply;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Pipelines;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Clients of a range table that splits and merges. Checked:
///
/// - `RANGE`, also backwards and in pages, and `KEYS` list each key once that was there throughout, and no deleted one.
/// - The requests of one connection take effect in their order, and a read shows every acknowledged write.
/// - No key outlives `FLUSHDB`, and none that has expired returns.
public final class RangeWorkload implements ClusterWorkload {
    public static final String TABLE = "ordered";
    public static final String LISTED = "RANGE has listed a table in pages";
    static final String FLUSHED = "a database of a range table is flushed";

    private static final String MEMBERS = TABLE + ":m";
    private static final int DATABASE = 13;
    private static final long THINK_NANOS_MAX = 200_000_000;
    private static final int REGISTERS = 4;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Pipelines pipelines;
    private final SetHistory history;

    /// For each register the highest number that was sent, and the highest that is known to be written.
    private final long[] sent = new long[REGISTERS];

    private final long[] written = new long[REGISTERS];

    /// The last session token of each register's writer, with the number that it covers.
    private final String[] tokens = Collections.nCopies(REGISTERS, "").toArray(String[]::new);

    private final long[] tokenWritten = new long[REGISTERS];
    private @Nullable Runnable whenCopied;
    private long flushCount;
    private boolean hasBegun;

    public RangeWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        pipelines = new Pipelines(run);
        history = new SetHistory(MEMBERS, run::violate);
        run.onWrites((_, _, writes) -> committed(writes));
        run.countOperations(pipelines::count);
    }

    @Override
    public void begin() {
        new Callers(run).create(TABLE + " partition=range split-bytes=" + chance.oneOf(List.of("2kib", "1mib")), () -> {
            hasBegun = true;
            pipelines.repeat(THINK_NANOS_MAX, this::edit);
            pipelines.repeat(2 * THINK_NANOS_MAX, this::list);
            for (int i = 0; i < REGISTERS; i++) {
                int register = i;
                pipelines.repeat(THINK_NANOS_MAX / 10, done -> write(register, done));
            }
            pipelines.repeat(THINK_NANOS_MAX / 8, this::read);
            pipelines.repeat(THINK_NANOS_MAX, this::expire);
            if (chance.oneIn(2)) pipelines.repeat(THINK_NANOS_MAX, this::flush);
        });
    }

    // ---- Listings ----

    private void edit(Runnable done) {
        SetHistory.Edit edit = history.next(chance);
        pipelines.send(
                List.of(edit.isAddition() ? "SET " + edit.member() + " " + edit.member() : "DEL " + edit.member()),
                replies -> {
                    edit.outcome().accept(replies.getFirst());
                    done.run();
                });
    }

    private void list(Runnable done) {
        if (!chance.oneIn(3) || !isKnownToAll()) {
            page(chance.oneIn(2), new ArrayList<>(), history.read("RANGE"), done);
            return;
        }
        Consumer<Collection<String>> check = history.read("KEYS");
        pipelines.send(List.of("KEYS " + MEMBERS + "*"), replies -> {
            if (replies.getFirst() instanceof Reply.Array(List<Reply> keys))
                check.accept(keys.stream().map(Replies::toString).toList());
            done.run();
        });
    }

    /// A node that has not heard of the new table does not list its keys.
    private boolean isKnownToAll() {
        for (SimNode<NodeProcess> node : run.fleet().nodes()) {
            if (node.process()
                    .flatMap(process -> process.node().metadata().tables().find(TABLE))
                    .filter(entry -> !entry.phase().isClosing())
                    .isEmpty()) return false;
        }
        return true;
    }

    private void page(boolean isDescending, List<String> keys, Consumer<Collection<String>> check, Runnable done) {
        String min = "(" + (keys.isEmpty() || isDescending ? MEMBERS : keys.getLast());
        String max = "(" + (keys.isEmpty() || !isDescending ? TABLE + ":n" : keys.getLast());
        long limit = chance.between(1, 60);
        pipelines.send(
                List.of("RANGE " + TABLE + " " + min + " " + max + (isDescending ? " REV" : "") + " LIMIT " + limit
                        + " WITHVALUES"),
                replies -> {
                    if (!(replies.getFirst() instanceof Reply.Array(List<Reply> items))) {
                        done.run();
                        return;
                    }
                    for (int i = 0; i < items.size(); i += 2) {
                        String key = Replies.toString(items.get(i));
                        boolean isNext = keys.isEmpty()
                                || (isDescending
                                        ? key.compareTo(keys.getLast()) < 0
                                        : key.compareTo(keys.getLast()) > 0);
                        if (!isNext || !key.equals(Replies.toString(items.get(i + 1))))
                            run.violate("RANGE answers " + Replies.toString(replies.getFirst()) + " behind " + keys);
                        keys.add(key);
                    }
                    if (items.size() == 2 * limit) {
                        page(isDescending, keys, check, done);
                        return;
                    }
                    run.count(LISTED);
                    check.accept(keys);
                    done.run();
                });
    }

    // ---- Registers ----

    /// A sorted set whose only member has a score that never falls, however late an uncertain write comes.
    private static String register(int number) {
        return TABLE + ":" + (2 * number + 1) + "0r";
    }

    private void write(int register, Runnable done) {
        List<String> lines = new ArrayList<>();
        long first = sent[register] + 1;
        for (int i = 0; i < 3; i++) {
            lines.add("ZADD " + register(register) + " GT CH " + ++sent[register] + " m");
            if (chance.oneIn(2)) lines.add("PAUSE");
        }
        lines.add("SESSION");
        lines.add("AT causal ZSCORE " + register(register) + " m");
        pipelines.send(lines, replies -> {
            long highest = 0;
            for (int i = 0; i < 3; i++) {
                if (replies.get(i).equals(Reply.ZERO))
                    run.violate("a write was overtaken by a later one of its connection: " + lines);
                if (replies.get(i).equals(Reply.ONE)) highest = first + i;
            }
            requireAtLeast(highest, replies.getLast(), "a causal read");
            if (replies.get(3) instanceof Reply.Bulk token) {
                tokens[register] = Replies.toString(token);
                tokenWritten[register] = highest;
            }
            written[register] = Math.max(written[register], highest);
            done.run();
        });
    }

    private void read(Runnable done) {
        int register = chance.below(REGISTERS);
        long before = written[register];
        boolean isCausal = chance.oneIn(2) && !tokens[register].isEmpty();
        long least = isCausal ? tokenWritten[register] : before;
        pipelines.send(
                List.of((isCausal ? "AFTER " + tokens[register] + " " : "") + "ZSCORE " + register(register) + " m"),
                replies -> requireAtLeast(least, replies.getFirst(), "a read"));
        done.run();
    }

    private void requireAtLeast(long least, Reply read, String reader) {
        if (read instanceof Reply.Error) return;
        double score = read.equals(Reply.NULL) ? 0 : Double.parseDouble(Replies.toString(read));
        if (score < (double) least)
            run.violate(reader + " answers " + Replies.toString(read) + " after the write of " + least);
    }

    // ---- Deletions ----

    /// Stamps never fall, so the deadlines that one key gets do not either.
    private void expire(Runnable done) {
        String key = TABLE + ":" + chance.below(100) + "e";
        String set = "SET " + key + " v PX 100000000000";
        pipelines.send(
                List.of(set, "PEXPIRETIME " + key, "PAUSE", set, "PEXPIRETIME " + key, "PEXPIRE " + key + " 50"),
                replies -> {
                    boolean isServed = replies.stream().noneMatch(Reply.Error.class::isInstance);
                    if (isServed && Replies.number(replies.get(3)) < Replies.number(replies.get(1)))
                        run.violate("the time of " + key + " runs backwards: " + replies);
                    done.run();
                });
    }

    /// Writes keys, and flushes them as soon as a move copies one.
    private void flush(Runnable done) {
        String round = "f" + ++flushCount;
        List<String> lines = IntStream.range(0, 30)
                .mapToObj(i -> "SET " + TABLE + ":" + 37 * i % 100 + round + " v")
                .toList();
        pipelines.sendIn(DATABASE, lines, filled -> {
            if (filled.stream().allMatch(Reply.OK::equals)) whenCopied = () -> flush(round, done);
            else done.run();
        });
    }

    private void committed(WriteSet writes) {
        Runnable flush = whenCopied;
        if (flush == null) return;
        if (writes.changes().stream()
                .noneMatch(change ->
                        change instanceof WriteSet.Change.Put put && put.key().database() == DATABASE)) return;
        whenCopied = null;
        run.after(0, flush);
    }

    private void flush(String round, Runnable done) {
        pipelines.sendIn(DATABASE, List.of("FLUSHDB", "PAUSE", "PAUSE", "KEYS *" + round), replies -> {
            if (replies.getFirst().equals(Reply.OK) && replies.getLast() instanceof Reply.Array(List<Reply> keys)) {
                run.count(FLUSHED);
                if (!keys.isEmpty()) run.violate(Replies.toString(replies.getLast()) + " have outlived FLUSHDB");
            }
            done.run();
        });
    }

    @Override
    public void check() {
        pipelines.awaitIdle();
        if (!hasBegun) return;
        Consumer<Collection<String>> check = history.read("the last RANGE");
        Reply all = pipelines.insist("RANGE " + TABLE + " (" + MEMBERS + " (" + TABLE + ":n");
        if (run.isClean()) check.accept(Replies.texts(all));
        for (int i = 0; i < REGISTERS; i++)
            requireAtLeast(written[i], pipelines.insist("ZSCORE " + register(i) + " m"), "the last read");
    }
}
