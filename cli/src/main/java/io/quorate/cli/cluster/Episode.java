package io.quorate.cli.cluster;

import io.quorate.server.client.RespClient;
import io.quorate.server.client.RespClient.Refused;
import io.quorate.verify.durability.Durability;
import io.quorate.verify.durability.Loss;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import io.quorate.verify.linearizability.Linearizability;
import io.quorate.verify.linearizability.Verdict;
import io.quorate.verify.model.Counter;
import io.quorate.verify.model.Register;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// A set of keys that are used for a while, with the history of requests and replies: registers and counters.
///
/// Not thread-safe.
final class Episode {
    private static final int STATES_MAX = 10 * Linearizability.STATES_MAX;
    /// Number of requests in one batch.
    private static final int BATCH = 200;
    /// Maximum number of violations that are shown, because one bug causes many.
    private static final int SHOWN = 10;

    private final String prefix;
    private final List<String> tables;
    private final History<Register.Operation, Register.Result> registers = new History<>();
    private final History<Counter.Operation, Long> counters = new History<>();
    private int underWay;

    /// The values that were read back, by key.
    private final Map<String, String> found = new LinkedHashMap<>();

    private int readCount;
    private int deletedCount;

    /// @param prefix part of the keys' names, after the kind
    /// @param tables the beginnings of keys, such as `orders:`, which are used in turn
    Episode(String prefix, List<String> tables) {
        this.prefix = prefix;
        this.tables = tables;
    }

    String key(String kind, long number) {
        return tables.get((int) (number % tables.size())) + kind + ":" + prefix + ":" + number;
    }

    // ---- What clients do ----

    /// A request that was sent, with its entry in the history.
    sealed interface Sent {
        record Adding(Invocation<Counter.Operation> invocation) implements Sent {}

        record Writing(Invocation<Register.Operation> invocation) implements Sent {}

        record Reading(Invocation<Register.Operation> invocation) implements Sent {}
    }

    Sent add(int client, String key) {
        underWay++;
        return new Sent.Adding(counters.invoke(client, key, new Counter.Add(1), System.nanoTime()));
    }

    Sent write(int client, String key, String value) {
        underWay++;
        return new Sent.Writing(registers.invoke(client, key, new Register.Write(value), System.nanoTime()));
    }

    Sent read(int client, String key) {
        underWay++;
        return new Sent.Reading(registers.invoke(client, key, new Register.Read(), System.nanoTime()));
    }

    /// Records a reply.
    ///
    /// @return false if the reply is not possible for the request
    boolean answered(Sent sent, @Nullable Object reply) {
        long now = System.nanoTime();
        switch (sent) {
            case Sent.Adding(var invocation)
            when reply instanceof Long value -> counters.complete(invocation, value, now);
            case Sent.Writing(var invocation)
            when "OK".equals(reply) -> registers.complete(invocation, new Register.Done(), now);
            case Sent.Reading(var invocation)
            when reply == null || reply instanceof String ->
                registers.complete(invocation, new Register.Found(Optional.ofNullable((String) reply)), now);
            case Sent.Adding _, Sent.Writing _, Sent.Reading _ -> {
                return false;
            }
        }
        underWay--;
        return true;
    }

    /// Records that a request was refused and had no effect.
    void refused(Sent sent) {
        underWay--;
        switch (sent) {
            case Sent.Adding(var invocation) -> counters.fail(invocation);
            case Sent.Writing(var invocation) -> registers.fail(invocation);
            case Sent.Reading(var invocation) -> registers.fail(invocation);
        }
    }

    /// Records that the outcome of a request is unknown.
    void unknown(Sent sent) {
        underWay--;
        switch (sent) {
            case Sent.Adding(var invocation) -> counters.unknown(invocation);
            case Sent.Writing(var invocation) -> registers.unknown(invocation);
            case Sent.Reading(var invocation) -> registers.unknown(invocation);
        }
    }

    /// True if a client still waits for a reply.
    boolean isUnderWay() {
        return underWay > 0;
    }

    // ---- In the end ----

    /// Reads all keys back, so that losses show even if no client has read them again. Then deletes them, so that a
    /// long run does not fill the disk. After a failure, the next call goes on where this one has stopped.
    ///
    /// @param reader number of the reading client
    /// @throws IOException if the node refuses or disconnects: try another one
    void readAndDelete(int reader, RespClient client) throws IOException {
        List<String> all = new ArrayList<>(registerKeys());
        while (readCount < all.size()) readRegisters(reader, client, batchOf(all, readCount));
        all.addAll(counterKeys());
        while (readCount < all.size()) {
            String key = all.get(readCount);
            var _ = keep(key, client.ask("GET", key));
        }
        // In the order of a connection, deletions may run one at a time: slower than the clients write new keys.
        var _ = client.ask("CLIENT", "CAPA", "key-order");
        while (deletedCount < all.size()) delete(client, batchOf(all, deletedCount));
    }

    /// The number of keys that were read back, plus those that were deleted.
    int progress() {
        return readCount + deletedCount;
    }

    /// The request for a key with which [#readAndDelete] goes on.
    String nextRequest() {
        List<String> all = new ArrayList<>(registerKeys());
        all.addAll(counterKeys());
        if (readCount < all.size()) return "GET " + all.get(readCount);
        return deletedCount < all.size() ? "DEL " + all.get(deletedCount) : "its end";
    }

    private static List<String> batchOf(List<String> keys, int from) {
        return keys.subList(from, Math.min(keys.size(), from + BATCH));
    }

    private void readRegisters(int reader, RespClient client, List<String> batch) throws IOException {
        List<Invocation<Register.Operation>> sent = batch.stream()
                .map(key -> registers.invoke(reader, key, new Register.Read(), System.nanoTime()))
                .toList();
        client.send(batch.stream().map(key -> new String[] {"GET", key}).toList());
        for (int i = 0; i < batch.size(); i++) {
            Optional<String> value = keep(batch.get(i), client.receive());
            registers.complete(sent.get(i), new Register.Found(value), System.nanoTime());
        }
    }

    private Optional<String> keep(String key, @Nullable Object reply) throws IOException {
        if (reply instanceof Refused(String why)) throw new IOException(why);
        Optional<String> value = Optional.ofNullable(reply).map(Object::toString);
        value.ifPresent(there -> found.put(key, there));
        readCount++;
        return value;
    }

    private void delete(RespClient client, List<String> batch) throws IOException {
        client.send(batch.stream().map(key -> new String[] {"DEL", key}).toList());
        for (int i = 0; i < batch.size(); i++) {
            var _ = client.receive(); // a refused deletion only wastes space
            deletedCount++;
        }
    }

    private SequencedSet<String> registerKeys() {
        return registers.callsByKey().sequencedKeySet();
    }

    private SequencedSet<String> counterKeys() {
        return counters.callsByKey().sequencedKeySet();
    }

    /// Checks the history, after [#readAndDelete]; empty if every reply can be explained.
    List<String> violations() {
        List<String> wrong = new ArrayList<>();
        Map<String, String> foundRegisters = new LinkedHashMap<>(found);
        Map<String, Long> foundCounters = new LinkedHashMap<>();
        for (String key : counterKeys()) {
            String value = foundRegisters.remove(key);
            if (value != null) foundCounters.put(key, Long.parseLong(value));
        }
        Durability.ofRegisters(registers, foundRegisters).stream()
                .limit(SHOWN)
                .map(Loss::toString)
                .forEach(wrong::add);
        Durability.ofCounters(counters, foundCounters).stream()
                .limit(SHOWN)
                .map(Loss::toString)
                .forEach(wrong::add);
        check(Linearizability.check(new Register(), registers, STATES_MAX)).ifPresent(wrong::add);
        check(Linearizability.check(new Counter(), counters, STATES_MAX)).ifPresent(wrong::add);
        return wrong;
    }

    private static Optional<String> check(Verdict verdict) {
        return verdict instanceof Verdict.Linearizable ? Optional.empty() : Optional.of(verdict.toString());
    }
}
