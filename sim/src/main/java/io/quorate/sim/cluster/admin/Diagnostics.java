package io.quorate.sim.cluster.admin;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.table.DiscardedWrite;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.Measured;
import io.quorate.core.table.TableCatalog;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Tables that may lose writes, and an operator who asks for their losses, discards and figures at any time. Checked:
///
/// - A listed loss is a write to that table, with its effect and value, and is not in the table in the end.
/// - An acknowledged write that is missing is listed, unless a node has lost its power or was removed.
/// - A listed discard names two different writes to its key.
public final class Diagnostics implements ClusterWorkload {
    static final String LOSS_LISTED = "a lost write is listed";
    static final String DISCARD_LISTED = "a discarded write is listed";

    /// Tables with `ack=leader`, which share their partitions. Each of their keys is written once, and some are
    /// deleted.
    private static final List<String> FAST = List.of("fast", "quick");

    private static final String LEADERLESS = "latest";
    private static final String KEY = LEADERLESS + ":key";

    /// Too long for the head row of a list.
    private static final String LONG_ELEMENT = "e".repeat(2_100);

    private static final long WRITE_NANOS_MAX = 300_000_000;
    private static final long SURVEY_NANOS_MAX = 2_000_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Console console;
    private final Chance chance;
    private final Callers callers;
    private final Map<String, LostWrite.Effect> sent = new TreeMap<>();
    private final Set<String> acknowledged = new TreeSet<>();
    private final Set<String> listed = new TreeSet<>();

    /// Keys that are set, and then deleted.
    private final Set<String> deleted = new TreeSet<>();

    private final Set<String> values = new TreeSet<>();

    /// Number of lists of losses to which all nodes have contributed.
    private int completeCount;

    public Diagnostics(ClusterRun<NodeProcess> run, Console console) {
        this.run = run;
        this.console = console;
        chance = run.chance().split();
        callers = new Callers(run);
        run.countOperations(callers::count);
    }

    @Override
    public void begin() {
        for (String table : FAST) {
            callers.create(
                    table + " ack=leader read=eventual durability=fsync",
                    () -> callers.repeat(WRITE_NANOS_MAX, client -> write(client, table)));
        }
        callers.create(LEADERLESS + " replication=quorum r=1 w=1 conflict=lww", () -> {
            for (int i = 0; i < 2; i++) callers.repeat(2 * WRITE_NANOS_MAX, this::overwrite);
            // Replicas then compare their rows most of the time, and are asked to close a time just after their start.
            if (chance.oneIn(2))
                callers.repeat(WRITE_NANOS_MAX, client -> callers.ask(client, "WATERMARK " + LEADERLESS, _ -> {}));
        });
        console.repeat(SURVEY_NANOS_MAX, process -> {
            String table = chance.oneOf(FAST);
            switch (chance.below(3)) {
                case 0 -> askLosses(process, table);
                case 1 -> askDiscards(process);
                default -> askFigures(process, chance.oneIn(2) ? table : LEADERLESS);
            }
        });
    }

    private void write(NodeClient client, String table) {
        if (chance.oneIn(4)) {
            setAndDelete(client, table);
            return;
        }
        String key = table + ":" + sent.size();
        Consumer<Reply> then = reply -> {
            if (!(reply instanceof Reply.Error)) acknowledged.add(key);
        };
        boolean isString = chance.oneIn(2);
        sent.put(key, isString ? LostWrite.Effect.SET : LostWrite.Effect.CHANGED);
        callers.ask(client, (isString ? "SET" : "RPUSH") + " " + key + " " + (isString ? key : LONG_ELEMENT), then);
    }

    private void setAndDelete(NodeClient client, String table) {
        String key = table + ":gone" + deleted.size();
        deleted.add(key);
        callers.ask(
                client,
                "SET " + key + " " + key,
                _ -> run.after(0, () -> {
                    if (run.isOpen() && !client.isWaiting()) callers.ask(client, "DEL " + key, _ -> {});
                }));
    }

    private void overwrite(NodeClient client) {
        if (chance.oneIn(30)) {
            String quorum = chance.oneOf(List.of("r=1", "r=2", "w=1", "w=2"));
            callers.ask(client, "TABLE ALTER " + LEADERLESS + " " + quorum, _ -> {});
            return;
        }
        String value = "v" + values.size();
        values.add(value);
        callers.ask(client, "SET " + KEY + " " + value, _ -> {});
    }

    private void askLosses(NodeProcess process, String table) {
        console.<TableCatalog.Lost>ask(
                process, (asked, then) -> asked.nextShard().node().tables().lost(table, then), lost -> {
                    if (lost.unheard().isEmpty() && lost.unlistedCount() == 0) completeCount++;
                    for (LostWrite write : lost.writes()) {
                        run.count(LOSS_LISTED);
                        String key = text(write.key());
                        boolean isSent = deleted.contains(key)
                                ? write.effect() != LostWrite.Effect.CHANGED
                                : write.effect() == sent.get(key);
                        boolean isRight = key.startsWith(table + ":")
                                && isSent
                                && write.value()
                                        .map(Diagnostics::text)
                                        .orElse(key)
                                        .equals(key);
                        if (!isRight) run.violate("table " + table + " lists a loss of " + key + ": " + write.effect());
                        listed.add(key);
                    }
                });
    }

    private void askDiscards(NodeProcess process) {
        console.<TableCatalog.Discarded>ask(
                process, (asked, then) -> asked.nextShard().node().tables().discarded(LEADERLESS, then), found -> {
                    for (DiscardedWrite write : found.writes()) {
                        run.count(DISCARD_LISTED);
                        String value =
                                write.lost().value().map(Diagnostics::text).orElse("nil");
                        if (!text(write.key()).equals(KEY) || !values.contains(value)) {
                            run.violate("a discard of " + value + " is listed, which nobody has written");
                        }
                        // Times do not show the winner: a write that is stamped again keeps its first time.
                        String kept =
                                write.kept().value().map(Diagnostics::text).orElse("nil");
                        if (kept.equals(value) || !values.contains(kept))
                            run.violate(value + " was discarded for " + kept);
                    }
                });
    }

    private void askFigures(NodeProcess process, String table) {
        console.<Measured>ask(
                process, (asked, then) -> asked.nextShard().node().tables().measure(table, then), measured -> {
                    long sentCount = table.equals(LEADERLESS)
                            ? values.size()
                            : sent.keySet().stream()
                                            .filter(key -> key.startsWith(table))
                                            .count()
                                    + 2L * deleted.size();
                    if (measured.lostCount() > sentCount) {
                        run.violate("table " + table + " has lost " + measured.lostCount() + " of " + sentCount
                                + " writes");
                    }
                });
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @Override
    public void check() {
        callers.awaitIdle();
        NodeProcess process = run.fleet().processes().findFirst().orElseThrow();
        completeCount = 0;
        FAST.forEach(table -> askLosses(process, table));
        askDiscards(process);
        console.awaitAnswers();

        Members members = process.node().metadata().members();
        boolean isComplete = completeCount == FAST.size()
                && !run.isPowerLost()
                && members.present().size() == members.byId().size();
        for (String key : sent.keySet()) {
            boolean isListed = listed.contains(key);
            if (!isListed && !(isComplete && acknowledged.contains(key))) continue;
            boolean exists = Replies.number(callers.insist("EXISTS", key)) == 1;
            if (run.isClean() && exists == isListed) {
                run.violate(key + (exists ? " is listed as lost, but exists" : " is lost, but not listed"));
            }
        }
    }
}
