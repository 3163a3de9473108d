package io.quorate.sim;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.RowKey;
import io.quorate.sim.machine.Leftovers;
import io.quorate.sim.run.Run;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import io.quorate.sim.workload.Workload;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The checks of a single node's keys and rows after the last fault.
final class FinalChecks {
    private static final long LOOK_NANOS = 100_000_000;

    private final Run run;
    private final SingleNode node;
    private final Workload workload;
    private final int database;
    private final long answerNanosMax;

    /// @param database the database of all keys
    /// @param answerNanosMax longest time that an answer may take
    FinalChecks(Run run, SingleNode node, Workload workload, int database, long answerNanosMax) {
        this.run = run;
        this.node = node;
        this.workload = workload;
        this.database = database;
        this.answerNanosMax = answerNanosMax;
    }

    /// Reads every key once more, for the workload's verdict.
    void readAll() {
        for (Exchange exchange : workload.readAll()) ask(exchange);
    }

    /// `DBSIZE` counts the keys that `KEYS` lists, and `SCAN` finds the same ones.
    void checkKeyCount() {
        workload.deleteExpiring().forEach(this::ask); // or they would expire while we count
        Reply keys = ask("KEYS", "*");
        Reply size = ask("DBSIZE");
        List<String> scanned = new ArrayList<>();
        String cursor = "0";
        do {
            List<Reply> page = Replies.elements(ask("SCAN", cursor, "COUNT", "7"));
            cursor = Replies.value(page.get(0)).orElseThrow();
            Replies.elements(page.get(1)).forEach(key -> scanned.add(Replies.toString(key)));
        } while (!cursor.equals("0"));
        var listed = Replies.texts(keys);
        if (Replies.number(size) != listed.size() || !scanned.equals(listed)) {
            run.violate("DBSIZE says " + Replies.toString(size) + ", KEYS lists " + listed + ", SCAN finds " + scanned);
        }
    }

    /// The elements of deleted collections are swept, however often the node went down meanwhile. The disk decides
    /// how long that takes; the check is that the sweep makes progress. A collection that expires meanwhile adds
    /// rows, which do not count.
    void checkLeftovers() {
        Set<RowKey> left = leftovers();
        while (!left.isEmpty() && run.isClean()) {
            Set<RowKey> before = left;
            if (!run.await(() -> !leftovers().containsAll(before), answerNanosMax, LOOK_NANOS)) {
                run.violate("the row " + before.iterator().next() + " belongs to no key, and is not swept");
            }
            left = leftovers();
        }
    }

    private Set<RowKey> leftovers() {
        return new LinkedHashSet<>(Leftovers.of(node.store().rows(Shard.ONLY_PARTITION)));
    }

    private Reply ask(String... words) {
        List<Reply> replies = new ArrayList<>();
        ask(Exchange.of(replies::add, words));
        return replies.isEmpty() ? Reply.NULL : replies.getFirst();
    }

    private void ask(Exchange exchange) {
        Shard shard = node.shard();
        if (shard == null) {
            run.violate("the node is down in the calm");
            return;
        }
        List<Reply> replies = new ArrayList<>();
        DefaultClient client = reply -> {
            replies.add(reply);
            exchange.answer(reply);
        };
        Connection connection = shard.connect(client);
        connection.select(database);
        shard.receive(connection, exchange.request());
        long deadline = run.nowNanos() + answerNanosMax;
        while (replies.isEmpty() && run.nowNanos() < deadline) run.time().step(deadline);
        if (replies.isEmpty()) {
            run.violate("no answer in the calm to " + new String(exchange.request()[0], StandardCharsets.UTF_8));
        }
    }
}
