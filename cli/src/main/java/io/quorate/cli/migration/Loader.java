package io.quorate.cli.migration;

import io.quorate.cli.rdb.RdbReader;
import io.quorate.cli.rdb.Value;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Form;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the keys of an RDB file to a target, and overwrites those that exist.
final class Loader implements RdbReader.Listener {
    private static final int KEYS_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 4 << 20;

    private record Waiting(String key, long deadlineMillis, byte[] payload) {}

    private final Targets targets;
    private final HeldDeadlines held;
    private final Leftovers leftovers;
    private final @Nullable KeyJournal journal;
    private final Runnable onBatch;
    private final List<Waiting> waiting = new ArrayList<>();
    private List<Waiting> sent = List.of();
    private Target.@Nullable Pending pending;
    private boolean takesAll;
    private int database;
    private long waitingBytes;
    private long keyCount;
    private long expiredCount;

    /// @param journal null if none is needed
    /// @param onBatch runs whenever some keys were written
    Loader(Targets targets, HeldDeadlines held, Leftovers leftovers, @Nullable KeyJournal journal, Runnable onBatch) {
        this.targets = targets;
        this.held = held;
        this.leftovers = leftovers;
        this.journal = journal;
        this.onBatch = onBatch;
    }

    long keyCount() {
        return keyCount;
    }

    /// Number of keys that were left out because their deadlines have passed.
    long expiredCount() {
        return expiredCount;
    }

    /// Has the next file loaded whole, whichever database of the source is chosen.
    void takeAllDatabases() {
        takesAll = true;
    }

    @Override
    public boolean wants(int number) {
        return takesAll || targets.takes(number);
    }

    @Override
    public void foreign(int number, String key, String type) {
        leftovers.add(type + ", which cannot be kept here", key);
    }

    @Override
    public void library(String code) throws IOException {
        flush();
        if (targets.of(0).ask("FUNCTION", "LOAD", "REPLACE", code) instanceof RespClient.Refused(String why)) {
            leftovers.addOther(why, "library " + code.lines().findFirst().orElse(""));
        }
    }

    @Override
    public void key(int number, String key, long millis, Value value) throws IOException {
        long deadlineMillis = millis < 0 ? Expiry.NEVER : held.hold(millis, false);
        if (deadlineMillis >= 0 && deadlineMillis < System.currentTimeMillis()) {
            expiredCount++;
            return;
        }
        if (number != database) flush();
        database = number;
        if (journal != null) journal.add(number, key);
        byte[] payload = value.whole().orElse(null);
        if (payload == null || held.isOn() && Dump.of(payload).hasTimes()) {
            flush();
            note(key, build(key, deadlineMillis, value::forEachPiece));
            return;
        }
        waiting.add(new Waiting(key, deadlineMillis, payload));
        waitingBytes += payload.length;
        if (waiting.size() == KEYS_AT_ONCE || waitingBytes >= BYTES_AT_ONCE) send();
    }

    /// Writes the keys that wait.
    void flush() throws IOException {
        send();
        awaitSent();
    }

    /// Begins to write the keys that wait. The next ones are read meanwhile.
    private void send() throws IOException {
        if (journal != null) journal.flush();
        if (waiting.isEmpty()) return;
        List<String[]> requests = waiting.stream()
                .map(each -> request(each.key(), each.deadlineMillis(), each.payload()))
                .toList();
        awaitSent();
        sent = List.copyOf(waiting);
        pending = targets.of(database).begin(requests);
        waiting.clear();
        waitingBytes = 0;
    }

    private void awaitSent() throws IOException {
        Target.Pending replies = pending;
        if (replies == null) return;
        pending = null;
        List<@Nullable Object> answers = replies.await();
        for (int i = 0; i < answers.size(); i++) {
            Waiting each = sent.get(i);
            String refusal = answers.get(i) instanceof RespClient.Refused(String why) ? why : null;
            Form.Kind kind = Dump.of(each.payload()).form().kind();
            boolean isCollection = kind != Form.Kind.STRING && kind != Form.Kind.STREAM;
            if (refusal != null
                    && isCollection
                    && KeyCopy.mayTakeParts(refusal)
                    && !refusal.startsWith("ERR Bad data")) {
                refusal = build(each.key(), each.deadlineMillis(), reader -> reader.take(each.payload()));
            }
            note(each.key(), refusal);
        }
        onBatch.run();
    }

    /// The request that writes a whole value. A string needs no `RESTORE`, which costs more.
    static String[] request(String key, long deadlineMillis, byte[] payload) {
        String millis = Long.toString(deadlineMillis < 0 ? 0 : Math.max(1, deadlineMillis));
        try {
            if (payload[0] == Form.STRING.code()) {
                String text = Digest.text(Dump.of(payload).elements().next());
                return deadlineMillis < 0
                        ? new String[] {"SET", key, text}
                        : new String[] {"SET", key, text, "PXAT", millis};
            }
        } catch (MalformedException _) {
            // The target refuses it below.
        }
        return new String[] {"RESTORE", key, millis, Digest.text(payload), "REPLACE", "ABSTTL"};
    }

    private void note(String key, @Nullable String refusal) {
        if (refusal == null) keyCount++;
        else leftovers.addRefused(refusal, key);
    }

    private interface Pieces {
        void forEach(Value.Reader reader) throws IOException;
    }

    /// Builds a collection by the commands of its type. These must not be repeated, so a failure begins it anew.
    ///
    /// @return the reason if the target refuses it; null if it is written
    private @Nullable String build(String key, long deadlineMillis, Pieces pieces) throws IOException {
        Target target = targets.of(database);
        boolean hasReplaced = Long.valueOf(1).equals(target.ask("EXISTS", key));
        for (long began = System.nanoTime(); ; ) {
            target.ask("DEL", key);
            try {
                pieces.forEach(piece -> {
                    for (List<String[]> requests : new PieceCommands(key, held).of(piece)) {
                        for (Object answer : target.askAllOnce(requests)) {
                            if (answer instanceof RespClient.Refused(String why))
                                throw new IllegalArgumentException(why);
                        }
                    }
                    onBatch.run();
                });
                if (deadlineMillis >= 0
                        && target.ask("PEXPIREAT", key, "" + deadlineMillis) instanceof RespClient.Refused(String why))
                    throw new IllegalArgumentException(why);
                return null;
            } catch (Target.BrokenOffException broken) {
                target.await(began, String.valueOf(broken.getMessage()));
            } catch (MalformedException | IllegalArgumentException refused) {
                target.ask("DEL", key);
                return refused.getMessage() + (hasReplaced ? "; the value that it was to replace is deleted" : "");
            }
        }
    }
}
