package io.quorate.sim.cluster.transactions;

import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Backups;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Pipelines;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Transfers between accounts without hash tags. The balances start at 0, so their sum is 0 in every `MGET`, backup and
/// snapshot. In the calm, transfers in opposite directions all succeed.
public final class BankWorkload implements ClusterWorkload {
    static final String BACKED_UP = "a backup has the sum of the accounts";
    static final String SNAPSHOT = "a snapshot has the sum of the accounts";

    private static final String PREFIX = "account-";
    private static final int ACCOUNTS = 8;
    private static final int CLIENTS = 4;
    private static final long THINK_NANOS_MAX = 150_000_000;
    private static final long WRITE_NANOS_MAX = 200_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Backups backups;
    private final Pipelines pipelines;
    private final boolean makesBackups;

    /// @param makesBackups false if another workload does: a node makes one at a time
    public BankWorkload(ClusterRun<NodeProcess> run, boolean makesBackups) {
        this.run = run;
        this.makesBackups = makesBackups;
        chance = run.chance().split();
        pipelines = new Pipelines(run);
        backups = new Backups(run, chance, WRITE_NANOS_MAX);
        run.countOperations(pipelines::count);
    }

    @Override
    public void begin() {
        for (int i = 0; i < CLIENTS; i++) pipelines.repeat(THINK_NANOS_MAX, done -> transfer(_ -> done.run()));
        pipelines.repeat(4 * THINK_NANOS_MAX, this::readAll);
        pipelines.repeat(3_000_000_000L, this::readSnapshot);
        if (makesBackups) pipelines.repeat(6_000_000_000L, this::backUp);
    }

    @Override
    public void rush() {
        for (int i = 0; i < CLIENTS; i++) run.after(chance.between(0, 30_000_000), () -> transfer(_ -> {}));
    }

    private void transfer(Consumer<Reply> then) {
        long amount = chance.between(1, 1_000);
        pipelines.send(
                List.of(
                        "MULTI",
                        "DECRBY " + anyAccount() + " " + amount,
                        "INCRBY " + anyAccount() + " " + amount,
                        "EXEC"),
                replies -> then.accept(replies.getLast()));
    }

    private String anyAccount() {
        return PREFIX + chance.below(ACCOUNTS);
    }

    private static String getAll() {
        return IntStream.range(0, ACCOUNTS).mapToObj(i -> PREFIX + i).collect(Collectors.joining(" ", "MGET ", ""));
    }

    private void readAll(Runnable done) {
        pipelines.send(List.of(getAll()), replies -> {
            if (replies.getFirst() instanceof Reply.Array(List<Reply> all))
                requireZero(all.stream().mapToLong(Replies::number).sum(), "MGET");
            done.run();
        });
    }

    private void requireZero(long sum, String reader) {
        if (sum != 0) run.violate("the sum of the accounts is " + sum + " in " + reader);
    }

    // ---- Cuts ----

    private void readSnapshot(Runnable done) {
        rush();
        pipelines.send(List.of("BULK PLAN TABLE default MATCH " + PREFIX + "* SNAPSHOT"), replies -> {
            if (!(replies.getFirst() instanceof Reply.Array(List<Reply> partitions))) {
                done.run();
                return;
            }
            var tokens = new ArrayDeque<String>();
            for (Reply partition : partitions)
                tokens.add(Replies.toString(Replies.elements(partition).getLast()));
            readPage(tokens, "0", 0, done);
        });
    }

    /// Reads the keys from a page, and each balance from the page and once more with `ASOF`.
    private void readPage(ArrayDeque<String> tokens, String cursor, long sum, Runnable done) {
        if (tokens.isEmpty()) {
            run.count(SNAPSHOT);
            requireZero(sum, "a snapshot");
            done.run();
            return;
        }
        String token = tokens.element();
        if (cursor.contains(" ") || cursor.contains("~")) { // the clients here cannot send these bytes
            done.run();
            return;
        }
        pipelines.send(List.of("BULK READ " + token + " " + cursor), replies -> {
            if (!(replies.getFirst() instanceof Reply.Array(List<Reply> page))) {
                done.run();
                return;
            }
            long more = 0;
            var rows = new ByteSource(Replies.toString(page.get(1)).getBytes(StandardCharsets.ISO_8859_1));
            while (rows.remaining() > 0) {
                rows.getByte(); // the type: a string
                String key = rows.getText();
                long balance = Long.parseLong(rows.getText());
                more += balance;
                if (chance.oneIn(4)) compare(token, key, balance);
            }
            String next = Replies.toString(page.getFirst());
            if (next.equals("0")) tokens.remove();
            readPage(tokens, next, sum + more, done);
        });
    }

    private void compare(String token, String key, long balance) {
        pipelines.send(List.of("ASOF " + token + " GET " + key), replies -> {
            Reply read = replies.getFirst();
            if (read instanceof Reply.Error || Replies.number(read) == balance) return;
            run.violate(key + " is " + balance + " in a page, and " + Replies.toString(read) + " in the same snapshot");
        });
    }

    private void backUp(Runnable done) {
        done.run();
        backups.make(backup -> checkBackup(backup.rows), _ -> {});
    }

    private void checkBackup(Map<RowKey, byte[]> rows) {
        run.count(BACKED_UP);
        if (rows.keySet().stream().anyMatch(TransactionRows::isOne)) run.violate("a backup has a row of a transaction");
        long sum = IntStream.range(0, ACCOUNTS)
                .mapToObj(i -> rows.get(
                        Key.of((PREFIX + i).getBytes(StandardCharsets.UTF_8)).head()))
                .filter(Objects::nonNull)
                .mapToLong(row -> Long.parseLong(new String(Head.decode(row).value(), StandardCharsets.UTF_8)))
                .sum();
        requireZero(sum, "a backup");
    }

    // ---- The calm ----

    @Override
    public void check() {
        pipelines.awaitIdle();
        backups.awaitIdle();
        Reply all = pipelines.insist(getAll());
        if (!run.isClean()) return;
        requireZero(Replies.elements(all).stream().mapToLong(Replies::number).sum(), "the last MGET");
        run.pass(3_000_000_000L);
        Reply waiting = pipelines.insist("TRANSACTIONS");
        if (run.isClean() && !waiting.equals(Reply.EMPTY_ARRAY))
            run.violate("transactions wait in the calm: " + Replies.toString(waiting));
        // Transfers that share accounts run in turn. Between regions, all at once would outlast a node's patience.
        boolean isSpread = run.fleet()
                .processes()
                .anyMatch(process -> process.node().replicas().distances().hasRegions());
        for (int i = 0; i < 4 * ACCOUNTS; i++) {
            if (isSpread && i % ACCOUNTS == 0) pipelines.awaitIdle();
            transfer(reply -> {
                if (reply instanceof Reply.Error(String text))
                    run.violate("a transfer in the calm is answered with " + text);
            });
        }
        pipelines.awaitIdle();
    }
}
