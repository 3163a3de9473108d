package io.quorate.sim.cluster.session;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The writes of all sessions, and the checks of what they read.
///
/// Each write appends its own number to a key, so a value lists the writes that it is made of. The past of a session is
/// the set of numbers that it has written, seen or been handed.
final class SessionHistory {
    private final Consumer<String> violate;
    private final boolean mayLose;

    /// Without a prefix the first two lie in different partitions.
    private final List<String> keys = new ArrayList<>();

    /// The numbers of the writes that were sent for each key.
    private final Map<String, BitSet> sent = new TreeMap<>();

    /// For each causal write that was not checked yet, the past of its session in its key.
    private final Map<Integer, BitSet> causes = new TreeMap<>();

    private int writeCount;
    private long operationCount;

    /// @param mayLose whether a failover may cut acknowledged writes off
    SessionHistory(Consumer<String> violate, String prefix, boolean mayLose) {
        for (String key : List.of("a", "b", "c")) keys.add(prefix + key);
        this.violate = violate;
        this.mayLose = mayLose;
    }

    List<String> keys() {
        return keys;
    }

    void addKey(String key) {
        keys.add(key);
    }

    long operationCount() {
        return operationCount;
    }

    void count() {
        operationCount++;
    }

    /// The number of a new write.
    int nextWrite(String key) {
        sent.computeIfAbsent(key, _ -> new BitSet()).set(++writeCount);
        return writeCount;
    }

    /// Learns that a causal write may have been applied: only behind the past of its session.
    void follows(int write, String key, BitSet past) {
        causes.put(write, within(key, past));
    }

    private BitSet within(String key, BitSet past) {
        var its = (BitSet) past.clone();
        its.and(sent.getOrDefault(key, new BitSet()));
        return its;
    }

    /// Checks a value that was read, and adds it to the past of its session.
    void read(String key, String value, boolean isCausal, BitSet past) {
        var found = new BitSet();
        for (String word : value.split(",", -1)) {
            if (word.isEmpty()) continue;
            int write = Integer.parseInt(word);
            BitSet its = causes.remove(write); // a write has the same values before it wherever it is found
            if (its != null) its.andNot(found);
            if (its != null && !its.isEmpty()) violate.accept("write " + write + " lacks its causes " + its);
            found.set(write);
        }
        BitSet missing = within(key, past);
        missing.andNot(found);
        if (isCausal && !missing.isEmpty()) violate.accept("a causal read of " + key + " lacks the writes " + missing);
        past.or(found);
    }

    /// Checks that a session may be told of a loss.
    void lost() {
        if (!mayLose) violate.accept("a session is lost although every write waits for a majority");
    }
}
