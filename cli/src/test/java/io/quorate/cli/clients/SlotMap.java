package io.quorate.cli.clients;

import io.quorate.core.partition.HashSlot;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The leaders of the slots, as reported by a node to cluster clients.
///
/// @param leaders direct port of the leader of each slot; 0 if it has none
record SlotMap(List<Integer> leaders) {
    /// @param port port of the node that is asked
    static SlotMap of(int port) throws IOException {
        try (var client = new RespClient(port)) {
            return of(client);
        }
    }

    static SlotMap of(RespClient client) throws IOException {
        Integer[] leaders = new Integer[HashSlot.COUNT];
        Arrays.fill(leaders, 0);
        if (!(client.ask("CLUSTER", "SLOTS") instanceof List<?> runs)) throw new IOException("no map");
        for (Object each : runs) {
            List<?> run = (List<?>) each;
            List<?> leader = (List<?>) run.get(2);
            int last = number(run.get(1));
            for (int slot = number(run.get(0)); slot <= last; slot++) leaders[slot] = number(leader.get(1));
        }
        return new SlotMap(List.of(leaders));
    }

    private static int number(Object reply) {
        return Math.toIntExact((Long) reply);
    }

    /// True if every slot has a leader other than this node.
    boolean isWholeWithout(int directPort) {
        return !leaders.contains(0) && !leaders.contains(directPort);
    }

    /// Keys that a node leads.
    ///
    /// @param prefix common prefix of the keys
    List<String> keysOf(int directPort, String prefix, int count) {
        if (!leaders.contains(directPort)) throw new IllegalStateException(directPort + " leads nothing");
        List<String> keys = new ArrayList<>();
        for (int i = 0; keys.size() < count; i++) {
            String key = prefix + i;
            if (leaders.get(HashSlot.of(key.getBytes(StandardCharsets.UTF_8))) == directPort) keys.add(key);
        }
        return keys;
    }
}
