package io.quorate.sim.workload;

import io.quorate.core.command.Reply;
import io.quorate.verify.model.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Transactions that delete several registers, or all keys, at once.
final class Deletions {
    private final Requests requests;
    private final Registers registers;
    private final LargeCollections collections;

    Deletions(Requests requests, Registers registers, LargeCollections collections) {
        this.requests = requests;
        this.registers = registers;
        this.collections = collections;
    }

    /// Deletes two registers with one command.
    List<Exchange> deleteTwo(int client) {
        List<String> keys = registers.twoKeys();
        return deleteAtOnce(client, keys, requests.plain("DEL", keys.get(0), keys.get(1)));
    }

    /// Deletes all keys.
    List<Exchange> flush(int client) {
        requests.count("everything is deleted");
        List<Exchange> exchanges = new ArrayList<>(deleteAtOnce(client, registers.keys(), requests.plain("FLUSHDB")));
        exchanges.add(collections.deletedWith(client, exchanges.removeLast()));
        exchanges.addAll(count());
        return exchanges;
    }

    /// Counts and lists all keys in one transaction: it must not list more keys than it counts.
    private List<Exchange> count() {
        return List.of(
                requests.plain("MULTI"),
                requests.plain("DBSIZE"),
                requests.plain("KEYS", "*"),
                Exchange.of(
                        reply -> {
                            if (!(reply instanceof Reply.Array(List<Reply> elements))) return;
                            long count = Replies.number(elements.get(0));
                            List<Reply> listed = Replies.elements(elements.get(1));
                            if (listed.size() > count)
                                requests.violate("DBSIZE says " + count + ", KEYS lists " + listed.size());
                        },
                        "EXEC"));
    }

    /// Deletes several registers in one transaction, which first asks for each whether it exists.
    private List<Exchange> deleteAtOnce(int client, List<String> keys, Exchange deletion) {
        List<Exchange> exchanges = new ArrayList<>();
        exchanges.add(requests.plain("MULTI"));
        List<Exchange> ends = new ArrayList<>();
        for (String key : keys) {
            int place = ends.size();
            Function<Reply, Register.@Nullable Result> result = reply -> reply instanceof Reply.Array(List<Reply> all)
                    ? new Register.Changed(Replies.number(all.get(place)) == 1)
                    : null;
            exchanges.add(requests.plain("EXISTS", key));
            ends.add(Requests.judged(registers.history(), client, key, new Register.Delete(), result, "EXEC"));
        }
        exchanges.add(deletion);
        exchanges.add(Exchange.together(ends));
        return exchanges;
    }
}
