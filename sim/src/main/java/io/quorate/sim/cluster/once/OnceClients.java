package io.quorate.sim.cluster.once;

import io.quorate.core.command.Reply;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Clients that count and pass items on, under `ONCE`. Checked:
///
/// - A counter that was incremented n times is n, and the replies are the numbers from 1 to n.
/// - A request that is sent again, at any later time, gets the same reply.
/// - Its token with another command gets an error, wherever that command's key is.
/// - A token that was refused works once the reason is gone.
/// - An item that is pushed once is popped once, also by a command that waits.
/// - After the nil of a pop, no attempt with its token takes an item.
public final class OnceClients implements ClusterWorkload {
    private static final int CLIENTS = 4;
    private static final long THINK_NANOS_MAX = 300_000_000;
    private static final List<String> COUNTERS = List.of("long:{a}", "long:{b}", "long:{c}");

    /// Tokens of `long` outlast all errors of the clocks. Those of `brief` lie between them, and keep the sweep busy.
    private static final List<String> TABLES = List.of("long once=30d", "brief once=100ms");

    /// A request that was carried out, with its reply as text.
    private record Done(String token, String counter, String request, String reply) {}

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final List<OnceSender> senders = new ArrayList<>();
    private final List<Done> done = new ArrayList<>();

    /// The values that the increments of each counter have answered.
    private final Map<String, SortedSet<Long>> values = new TreeMap<>();

    private long tokenCount;
    private int tableCount;

    public OnceClients(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        for (int i = 0; i < CLIENTS; i++) senders.add(new OnceSender(run));
        run.onWrites((_, _, writes) -> committed(writes));
        run.countOperations(
                () -> senders.stream().mapToLong(OnceSender::attemptCount).sum());
    }

    @Override
    public void begin() {
        senders.forEach(this::think);
    }

    private void think(OnceSender sender) {
        run.repeat(() -> chance.between(1, THINK_NANOS_MAX), () -> {
            if (sender.isIdle()) act(sender);
        });
    }

    private void act(OnceSender sender) {
        if (tableCount < TABLES.size()) {
            define(sender);
            return;
        }
        String token = "t" + ++tokenCount;
        String counter = chance.oneOf(COUNTERS);
        switch (done.isEmpty() ? 0 : chance.below(10)) {
            case 1, 2 -> increment(sender, token, counter, "MULTI; INCR " + counter + "; ONCE " + token + " EXEC");
            case 3, 4 -> repeat(sender, chance.oneOf(done));
            case 5 -> misuse(sender, chance.oneOf(done));
            case 6 -> passItem(sender, token, counter + token);
            case 7 -> sender.send("ONCE " + token + " INCR " + counter.replace("long", "brief"), _ -> {});
            case 8 -> pollInVain(sender, token, counter + token);
            default -> increment(sender, token, counter, "ONCE " + token + " INCR " + counter);
        }
    }

    private void define(OnceSender sender) {
        int index = tableCount;
        sender.send("TABLE CREATE " + TABLES.get(index), reply -> {
            boolean isThere = reply.equals(Reply.OK) || Replies.toString(reply).contains("already");
            if (isThere) tableCount = Math.max(tableCount, index + 1);
        });
    }

    private void increment(OnceSender sender, String token, String counter, String request) {
        sender.send(request, reply -> {
            Reply last = reply instanceof Reply.Array(List<Reply> all) ? all.getLast() : reply;
            SortedSet<Long> answered = values.computeIfAbsent(counter, _ -> new TreeSet<>());
            if (!(last instanceof Reply.Int(long value)) || !answered.add(value)) {
                run.violate(request + " is answered with " + Replies.toString(reply) + ", which is no new number");
            }
            done.add(new Done(token, counter, request, Replies.toString(reply)));
        });
    }

    private void repeat(OnceSender sender, Done first) {
        sender.send(first.request(), reply -> {
            if (Replies.toString(reply).equals(first.reply())) return;
            run.violate(first.request() + " was answered with " + first.reply() + ", and now with "
                    + Replies.toString(reply));
        });
    }

    private void misuse(OnceSender sender, Done first) {
        expect(
                sender,
                "ONCE " + first.token() + " DECR " + chance.oneOf(COUNTERS),
                "another command",
                () -> run.count("a token comes with another command"));
    }

    /// Changes an item before it is there, pushes it, changes it with the same token, and pops it.
    private void passItem(OnceSender sender, String token, String list) {
        String change = "ONCE " + token + " LSET " + list + " 0 changed";
        Runnable isGone = () -> expect(sender, "ONCE " + token + "e RPUSHX " + list + " more", "0", () -> {});
        Runnable pop = () -> {
            run.count("a token is used after a refusal");
            expect(sender, "ONCE " + token + "p BLPOP " + list + " 1", "changed", isGone);
        };
        Runnable changeAgain = () -> expect(sender, change, "OK", pop);
        Runnable push = () -> expect(sender, "ONCE " + token + "r RPUSH " + list + " item", "1", changeAgain);
        expect(sender, change, "no such key", push);
    }

    /// Waits for an item in vain, pushes one, repeats the wait, and counts the items.
    private void pollInVain(OnceSender sender, String token, String list) {
        String pop = "ONCE " + token + " BLPOP " + list + " 0.1";
        String nil = Replies.toString(Reply.NULL_ARRAY);
        Runnable isThere = () -> expect(sender, "ONCE " + token + "e RPUSHX " + list + " more", "2", () -> {});
        Runnable popAgain = () -> expect(sender, pop, nil, isThere);
        expect(sender, pop, nil, () -> expect(sender, "ONCE " + token + "r RPUSH " + list + " item", "1", popAgain));
    }

    private void expect(OnceSender sender, String request, String words, Runnable then) {
        sender.send(request, reply -> {
            String text = Replies.toString(reply);
            boolean isRight = reply instanceof Reply.Int(long value) ? words.equals("" + value) : text.contains(words);
            if (isRight) then.run();
            else run.violate(request + " is answered with " + text + " instead of " + words);
        });
    }

    private void committed(WriteSet writes) {
        boolean isSweep = writes.changes().stream()
                .anyMatch(change -> change instanceof WriteSet.Change.Delete gone && KeptRows.isOnce(gone.key()));
        if (isSweep) run.count("a token is swept");
    }

    /// Waits for the last replies, and compares the counters with them, when all is at rest.
    @Override
    public void check() {
        awaitReplies();
        values.forEach((counter, answered) -> {
            if (!run.isClean()) return;
            Consumer<Reply> compare = reply -> {
                boolean isExact = answered.last() == answered.size()
                        && reply instanceof Reply.Bulk
                        && Replies.value(reply).orElse("").equals("" + answered.size());
                if (isExact) return;
                run.violate(counter + " is " + Replies.toString(reply) + " after " + answered.size()
                        + " increments, whose highest reply is " + answered.last());
            };
            senders.getFirst().send("GET " + counter, compare);
            awaitReplies();
        });
    }

    private void awaitReplies() {
        if (run.await(() -> senders.stream().allMatch(OnceSender::isIdle), PATIENCE_NANOS) || !run.isClean()) return;
        run.violate("no final reply in the calm: "
                + senders.stream().filter(sender -> !sender.isIdle()).toList());
    }
}
