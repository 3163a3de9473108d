package io.quorate.cli.migration;

import io.quorate.core.rdb.Form;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Copies keys with their values and deadlines from one server to another, and overwrites existing keys.
final class KeyCopy {
    /// Maximum size of the values that are copied at the same time, as far as their sizes are known.
    private static final long BYTES_AT_ONCE = 8 << 20;
    /// Assumed size of a value if the source does not report it.
    private static final long BYTES_UNKNOWN = 64 << 10;
    /// Larger collections are copied in pieces.
    private static final int COLLECTION_BYTES_MAX = 1 << 20;
    private static final String UNKNOWN_COMMAND = "ERR unknown command";

    /// @param payload reply to `DUMP`
    /// @param deadline value from [Expiry#receive()]
    private record Value(String key, String payload, long deadline) {
        String[] restore() {
            return Loader.request(key, deadline, Export.bytes(payload));
        }

        Copied copied() {
            return new Copied(key, Digest.of(payload, deadline), payload.length());
        }

        String[] set(String text) {
            return deadline < 0
                    ? new String[] {"SET", key, text}
                    : new String[] {"SET", key, text, "PXAT", "" + Math.max(1, deadline)};
        }
    }

    /// A value that the target does not take as a whole.
    private record Refused(Value value, String why) {}

    private final RespClient source;
    private final Target target;
    private final Expiry expiry;
    private final Leftovers leftovers;
    private final @Nullable Ledger ledger;
    private List<Value> sent = List.of();
    private Target.@Nullable Pending pending;
    private long keyCount;
    private long byteCount;

    /// @param ledger null if none can be kept
    KeyCopy(RespClient source, Target target, Expiry expiry, Leftovers leftovers, @Nullable Ledger ledger) {
        this.ledger = ledger;
        this.source = source;
        this.target = target;
        this.expiry = expiry;
        this.leftovers = leftovers;
    }

    /// Number of copied keys.
    long keyCount() {
        return keyCount;
    }

    /// Total size of the copied values.
    long byteCount() {
        return byteCount;
    }

    void copy(List<String> keys) throws IOException {
        begin(keys);
        finish();
    }

    /// Copies keys, of which the last may be on their way until the next call. Those of the call before are not.
    void begin(List<String> keys) throws IOException {
        if (keys.isEmpty()) finish();
        long[] sizes = sizes(keys);
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < sizes.length; i++) {
            if (i > from && bytes + sizes[i] > BYTES_AT_ONCE) {
                copyAtOnce(keys.subList(from, i));
                from = i;
                bytes = 0;
            }
            bytes += sizes[i];
            if (sizes[i] > COLLECTION_BYTES_MAX && copyCollection(keys.get(i), sizes[i])) {
                copyAtOnce(keys.subList(from, i));
                from = i + 1;
                bytes = 0;
            }
        }
        copyAtOnce(keys.subList(from, sizes.length));
    }

    /// Approximate sizes of keys at the source.
    private long[] sizes(List<String> keys) throws IOException {
        source.send(
                keys.stream().map(key -> new String[] {"MEMORY", "USAGE", key}).toList());
        long[] sizes = new long[keys.size()];
        for (int i = 0; i < sizes.length; i++) {
            Object size = source.receive();
            sizes[i] = size instanceof Long bytes ? bytes : size == null ? 0 : BYTES_UNKNOWN;
        }
        return sizes;
    }

    private void copyAtOnce(List<String> keys) throws IOException {
        if (keys.isEmpty()) return;
        List<Value> values = read(keys);
        if (ledger != null) ledger.add(values.stream().map(Value::copied).toList());
        List<String[]> requests = values.stream().map(Value::restore).toList();
        finish();
        sent = values;
        pending = target.begin(requests);
    }

    /// Waits for the keys that are on their way.
    void finish() throws IOException {
        Target.Pending replies = pending;
        if (replies == null) return;
        pending = null;
        List<Value> values = sent;
        List<@Nullable Object> answers = replies.await();
        List<Refused> refused = new ArrayList<>();
        for (int i = 0; i < answers.size(); i++) {
            String refusal = refusal(answers.get(i));
            if (refusal != null && mayTakeParts(refusal)) refused.add(new Refused(values.get(i), refusal));
            else note(values.get(i).key(), values.get(i).payload().length(), refusal);
        }
        if (!refused.isEmpty()) copyByCommands(refused);
    }

    /// True if the target has refused a value, and may still take it by the commands of its type. Tables
    /// without leaders carry out no `RESTORE`, and a target may not know the format of a payload.
    static boolean mayTakeParts(String refusal) {
        return refusal.startsWith("ERR ") && !refusal.startsWith(UNKNOWN_COMMAND);
    }

    private static @Nullable String refusal(@Nullable Object answer) {
        return answer instanceof RespClient.Refused(String message) ? message : null;
    }

    /// Copies values by the commands of their types.
    private void copyByCommands(List<Refused> values) throws IOException {
        source.send(values.stream()
                .map(each -> new String[] {"GET", each.value().key()})
                .toList());
        List<Value> strings = new ArrayList<>();
        List<String[]> requests = new ArrayList<>();
        List<Refused> collections = new ArrayList<>();
        for (Refused each : values) {
            Object text = source.receive();
            if (text instanceof String string) {
                strings.add(each.value());
                requests.add(each.value().set(string));
            } else if (text != null) {
                collections.add(each);
            }
        }
        List<@Nullable Object> answers = target.askAll(requests);
        for (int i = 0; i < answers.size(); i++) {
            note(strings.get(i).key(), strings.get(i).payload().length(), refusal(answers.get(i)));
        }
        for (Refused each : collections) {
            Value value = each.value();
            long bytes = value.payload().length();
            if (!copyCollection(value.key(), bytes)) note(value.key(), bytes, each.why());
        }
    }

    /// Reads keys from the source; keys that no longer exist are left out.
    ///
    /// The deadline is read after the value. If another client writes in between, an old value may stay too
    /// long; in the opposite order a new value without a deadline would expire.
    private List<Value> read(List<String> keys) throws IOException {
        List<String[]> requests = new ArrayList<>(3 * keys.size());
        for (String key : keys) {
            requests.add(new String[] {"DUMP", key});
            expiry.addTo(requests, key);
        }
        source.send(requests);
        List<Value> values = new ArrayList<>(keys.size());
        for (String key : keys) {
            Object payload = source.receive();
            if (payload instanceof RespClient.Refused(String message)) {
                throw new MigrationException("the source refused DUMP: " + message);
            }
            long deadline = expiry.receive();
            if (payload instanceof String value && deadline != Expiry.GONE) values.add(new Value(key, value, deadline));
        }
        return values;
    }

    /// Copies a large collection in pieces.
    ///
    /// @param bytes approximate size
    /// @return whether the key holds a collection; a stream is copied as a whole
    private boolean copyCollection(String key, long bytes) throws IOException {
        finish();
        Form.Kind kind;
        switch (String.valueOf(source.ask("TYPE", key))) {
            case "list" -> kind = Form.Kind.LIST;
            case "set" -> kind = Form.Kind.SET;
            case "zset" -> kind = Form.Kind.SORTED_SET;
            case "hash" -> kind = Form.Kind.HASH;
            default -> {
                return false;
            }
        }
        String refusal = new LargeCollection(source, target, key, kind).copy(bytes, expiry);
        // A smaller collection was entered with its payload.
        if (ledger != null && refusal == null && bytes > COLLECTION_BYTES_MAX) {
            ledger.add(List.of(Copied.inPieces(key, LargeCollection.digest(target, key, bytes), bytes)));
        }
        note(key, bytes, refusal);
        return true;
    }

    private void note(String key, long bytes, @Nullable String refusal) throws MigrationException {
        if (refusal == null) {
            keyCount++;
            byteCount += bytes;
        } else if (refusal.startsWith(UNKNOWN_COMMAND)) {
            throw new MigrationException(target + " does not know RESTORE: " + refusal);
        } else {
            leftovers.addRefused(refusal, key);
        }
    }
}
