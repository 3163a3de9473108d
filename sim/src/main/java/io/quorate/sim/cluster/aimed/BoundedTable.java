package io.quorate.sim.cluster.aimed;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A table with `max-bytes`, and the strings of one size that were sent to it.

final class BoundedTable {
    static final int BOUND = 4_000;

    /// The size of a key with its value.
    static final int KEY_BYTES = 200;

    static final int KEYS_MAX = BOUND / KEY_BYTES;

    /// A TTL that no clock of a run reaches.
    static final int TTL_SECONDS = 1_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Callers callers;
    private final String name;
    private final List<String> keys = new ArrayList<>();

    BoundedTable(ClusterRun<NodeProcess> run, Callers callers, String name) {
        this.run = run;
        this.callers = callers;
        this.name = name;
    }

    /// A new key. Keys that follow each other lie in different ranges.
    String newKey() {
        keys.add(name + ":" + keys.size() * 37 % 100 + "-" + keys.size());
        return keys.getLast();
    }

    static String set(String key) {
        return "SET " + key + " " + "v".repeat(KEY_BYTES - key.length());
    }

    static String setExpiring(String key) {
        return set(key) + " EX " + TTL_SECONDS;
    }

    /// The keys that exist, in the calm.
    List<String> present() {
        if (keys.isEmpty()) return List.of();
        Reply values =
                callers.insist(Stream.concat(Stream.of("MGET"), keys.stream()).toArray(String[]::new));
        return IntStream.range(0, keys.size())
                .filter(i -> run.isClean() && Replies.elements(values).get(i) instanceof Reply.Bulk)
                .mapToObj(keys::get)
                .toList();
    }

    /// Checks that every shard comes to know the table's size, whatever has moved or failed over.
    void checkKnownSize() {
        long untilNanos = run.nowNanos() + 10 * Probes.SECOND;
        while (run.isClean()) {
            long bytes = (long) present().size() * KEY_BYTES;
            List<Long> known = run.fleet()
                    .processes()
                    .flatMap(process -> process.shards().stream())
                    .map(shard -> shard.shard().caches().usedBytes(name))
                    .distinct()
                    .toList();
            if (known.equals(List.of(bytes))) return;
            if (run.nowNanos() > untilNanos)
                run.violate(name + " has " + bytes + " bytes, but the shards count " + known);
            run.pass(Probes.SECOND / 2);
        }
    }
}
