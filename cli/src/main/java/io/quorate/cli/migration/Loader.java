package io.quorate.cli.migration;

import io.quorate.cli.rdb.Value;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Form;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Writes the keys of a source to a target. A key that clients have written or deleted there is kept, unless
/// the job overwrites; and no key is deleted for a value that the target then refuses.
final class Loader implements Source.Reader {
    private static final int KEYS_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 4 << 20;

    /// Attempts at a key that changes between its check and its write.
    private static final int ROUNDS_MAX = 3;

    /// Marks the name under which a value is built. It has no colon, so the key stays in its table.
    private static final String TRIAL = ".quorate-import-trial";

    /// Longest key that the name of its trial repeats as a hash tag.
    private static final int TAGGED_BYTES_MAX = 200;

    /// @param isNew whether the ledger expects the key to be absent, so that it needs no check
    private record Waiting(String key, long deadlineMillis, byte[] payload, Content content, boolean isNew) {
        Replacement.Write over(Held former) {
            return new Replacement.Write(former, content, request(key, deadlineMillis, payload));
        }
    }

    private final Targets targets;
    private final Ledger ledger;
    private final HeldDeadlines held;
    private final Leftovers leftovers;
    private final @Nullable KeyJournal journal;
    private final IntConsumer onBatch;
    private final List<Waiting> waiting = new ArrayList<>();

    /// Keys that have expired at the source. The target may have an earlier copy with a later deadline.
    private final List<String> expired = new ArrayList<>();

    private List<Waiting> sent = List.of();
    private Target.@Nullable Pending pending;
    private int database;
    private long waitingBytes;
    private long keyCount;
    private long expiredCount;
    private @Nullable String firstKept;

    /// @param journal null if none is needed
    /// @param onBatch takes the number of keys whenever some were written, and 0 for a piece of a collection
    Loader(
            Targets targets,
            Ledger ledger,
            HeldDeadlines held,
            Leftovers leftovers,
            @Nullable KeyJournal journal,
            IntConsumer onBatch) {
        this.targets = targets;
        this.ledger = ledger;
        this.held = held;
        this.leftovers = leftovers;
        this.journal = journal;
        this.onBatch = onBatch;
    }

    /// Number of keys that were written, or were equal already.
    long keyCount() {
        return keyCount;
    }

    /// Number of keys that were left out because their deadlines have passed.
    long expiredCount() {
        return expiredCount;
    }

    /// @throws MigrationException if a key of a client was kept
    void requireNoneKept() throws MigrationException {
        if (firstKept != null) throw Clash.at(firstKept);
    }

    @Override
    public boolean wants(int number) {
        return targets.takes(number);
    }

    @Override
    public void foreign(int number, String key, String type) {
        leftovers.addForeign(type, key);
    }

    @Override
    public void library(String code) throws IOException {
        flush();
        if (!libraries().put(code, leftovers)) keep(Ledger.LIBRARIES, Libraries.nameOf(code));
    }

    Libraries libraries() {
        return new Libraries(targets.of(0), ledger);
    }

    /// As [Replacement#delete].
    List<String> delete(int number, List<String> keys) throws IOException {
        flush();
        return new Replacement(targets.of(number), number, ledger).delete(keys);
    }

    @Override
    public void key(int number, String key, long millis, Value value) throws IOException {
        long deadlineMillis = millis < 0 ? Expiry.NEVER : held.hold(millis, false);
        Content content;
        try {
            content = Content.of(value::forEachPiece, deadlineMillis, held.isOn() ? -1 : System.currentTimeMillis());
        } catch (MalformedException damage) {
            leftovers.add(String.valueOf(damage.getMessage()), key);
            return;
        }
        if (number != database || expired.size() == KEYS_AT_ONCE) flush();
        database = number;
        if (content.isAbsent()) {
            expiredCount++;
            if (ledger.hasValue(number, key)) expired.add(key);
            return;
        }
        if (journal != null) journal.add(number, key);
        byte[] payload = value.whole().orElse(null);
        if (payload == null || held.isOn() && Dump.of(payload).hasTimes()) {
            flush();
            build(key, content, value::forEachPiece);
            return;
        }
        waiting.add(new Waiting(key, deadlineMillis, payload, content, !ledger.hasValue(number, key)));
        waitingBytes += payload.length;
        if (waiting.size() == KEYS_AT_ONCE || waitingBytes >= BYTES_AT_ONCE) send();
    }

    /// Writes the keys that wait.
    void flush() throws IOException {
        send();
        awaitSent();
        new Replacement(targets.of(database), database, ledger).delete(expired);
        expired.clear();
    }

    /// Begins to write the new keys that wait. The next ones are read meanwhile.
    private void send() throws IOException {
        if (journal != null) journal.flush();
        if (waiting.isEmpty()) return;
        awaitSent();
        sent = List.copyOf(waiting);
        int number = database;
        List<Replacement.Write> writes = sent.stream()
                .filter(Waiting::isNew)
                .map(each -> each.over(new Held(each.key, Content.ABSENT, "")))
                .toList();
        // Transactions would wait for each other, because all write receipts.
        pending = targets.of(number)
                .begin(
                        writes,
                        ledger.isOverwriting(),
                        (lane, some) -> new Replacement(lane, number, ledger).apply(some));
        waiting.clear();
        waitingBytes = 0;
    }

    private void awaitSent() throws IOException {
        Target.Pending replies = pending;
        if (replies == null) return;
        pending = null;
        Iterator<@Nullable Object> answers = replies.await().iterator();
        List<Waiting> rest = new ArrayList<>();
        for (Waiting each : sent) {
            if (each.isNew && "OK".equals(answers.next())) keyCount++;
            else rest.add(each);
        }
        for (int round = 0; round < ROUNDS_MAX && !rest.isEmpty(); round++) rest = replace(rest);
        for (Waiting each : rest) keep(database, each.key);
        onBatch.accept(sent.size());
    }

    /// Checks keys against the ledger, and writes those that differ.
    ///
    /// @return the keys that have changed in between
    private List<Waiting> replace(List<Waiting> keys) throws IOException {
        Target target = targets.of(database);
        List<Held> here = Held.small(target, keys.stream().map(Waiting::key).toList(), System.currentTimeMillis());
        var replacement = new Replacement(target, database, ledger);
        List<Waiting> differing = new ArrayList<>();
        List<Replacement.Write> writes = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Waiting each = keys.get(i);
            if (!isToWrite(here.get(i), each.content, Content.Pieces.of(each.payload))) continue;
            if (here.get(i).isWhole()) {
                differing.add(each);
                writes.add(each.over(here.get(i)));
            } else {
                String[] request = request(each.key, each.deadlineMillis, each.payload);
                Object reply = replacement.applyWatched(each.key, each.content, request);
                if (reply == null) keep(database, each.key);
                else answered(each, reply);
            }
        }
        List<@Nullable Object> replies = replacement.apply(writes);
        List<Waiting> changed = new ArrayList<>();
        for (int i = 0; i < differing.size(); i++) {
            Object reply = replies.get(i);
            if (reply == null) changed.add(differing.get(i));
            else answered(differing.get(i), reply);
        }
        return changed;
    }

    private void answered(Waiting each, Object reply) throws IOException {
        if (!(reply instanceof RespClient.Refused(String why))) keyCount++;
        else if (mayBeBuilt(why, each.payload)) build(each.key, each.content, Content.Pieces.of(each.payload));
        else leftovers.addRefused(why, each.key);
    }

    /// False for a key that is equal already, or is to be kept.
    private boolean isToWrite(Held here, Content wanted, Content.Pieces pieces) throws IOException {
        if (here.content().equals(wanted)) {
            written(here.key(), wanted);
            return false;
        }
        if (ledger.mayReplace(database, here.key(), here.content())) return true;
        String refusal = refusalBySize(targets.of(database), here.key(), pieces);
        if (refusal == null) keep(database, here.key());
        else leftovers.addRefused(refusal, here.key());
        return false;
    }

    private void written(String key, Content content) throws IOException {
        ledger.confirm(database, key, content);
        keyCount++;
    }

    private void keep(int number, String key) {
        if (firstKept == null) firstKept = Dropped.name(number, key);
    }

    /// True if [#build] may write a value that the target has refused. Tables without leaders have no
    /// `RESTORE`, and a string may be too long for a transaction or a script.
    private boolean mayBeBuilt(String refusal, byte[] payload) {
        Form.Kind kind = Dump.of(payload).form().kind();
        return (kind != Form.Kind.STRING || !ledger.isOverwriting())
                && kind != Form.Kind.STREAM
                && (refusal.startsWith("ERR ") || refusal.startsWith("CROSSSLOT "))
                && !refusal.startsWith("ERR unknown command")
                && !refusal.startsWith("ERR Bad data");
    }

    /// The reason why a value has a string or an element that is too long for a target; null if it has none.
    static @Nullable String refusalBySize(Target target, String key, Content.Pieces pieces) throws IOException {
        List<String> refusals = new ArrayList<>();
        pieces.forEach(piece -> {
            for (List<String[]> requests : new PieceCommands(key, new HeldDeadlines(false)).of(piece)) {
                for (String[] request : requests) {
                    String refusal = target.refusalBySize(request);
                    if (refusal != null) refusals.add(refusal);
                }
            }
        });
        return refusals.isEmpty() ? null : refusals.getFirst();
    }

    /// The request that writes a whole value. A string needs no `RESTORE`, which costs more.
    private static String[] request(String key, long deadlineMillis, byte[] payload) {
        String millis = Long.toString(deadlineMillis < 0 ? 0 : Math.max(1, deadlineMillis));
        if (payload[0] != Form.STRING.code())
            return new String[] {"RESTORE", key, millis, Digest.text(payload), "ABSTTL"};
        String text = Digest.text(Dump.of(payload).elements().next());
        return deadlineMillis < 0 ? new String[] {"SET", key, text} : new String[] {"SET", key, text, "PXAT", millis};
    }

    /// Writes a value by the commands of its type. It is built under another name, and takes the place of the
    /// key in one step. So no client sees or writes a part of it, and a value that is refused costs no key.
    private void build(String key, Content content, Content.Pieces pieces) throws IOException {
        Target target = targets.of(database);
        Held here = Held.large(target, key, System.currentTimeMillis());
        if (!isToWrite(here, content, pieces)) return;
        if (ledger.isOverwriting() && here.content().isAbsent()) {
            buildInPlace(key, content, pieces);
            return;
        }
        String trial = trialOf(key);
        target.ask("DEL", trial); // an interrupted import may have left it
        String refusal = fill(trial, content.deadlineMillis(), pieces);
        if (refusal != null) {
            leftovers.addRefused(refusal, key);
            return;
        }
        Object reply;
        try {
            reply = new Replacement(target, database, ledger).applyWatched(key, content, "RENAME", trial, key);
        } finally {
            target.ask("DEL", trial);
        }
        if (reply == null) keep(database, key);
        else if (!(reply instanceof RespClient.Refused(String why))) keyCount++;
        else if (ledger.isOverwriting()) buildInPlace(key, content, pieces); // the table has no RENAME
        else leftovers.addRefused(why, key);
    }

    /// The name under which a value is built. Within one slot, `RENAME` moves no element.
    private static String trialOf(String key) {
        boolean takesTag = key.length() <= TAGGED_BYTES_MAX && key.indexOf('{') < 0 && key.indexOf('}') < 0;
        return key + TRIAL + (takesTag ? "{" + key + "}" : "");
    }

    private void buildInPlace(String key, Content content, Content.Pieces pieces) throws IOException {
        ledger.expect(database, key, Content.UNKNOWN);
        targets.of(database).ask("DEL", key);
        String refusal = fill(key, content.deadlineMillis(), pieces);
        if (refusal == null) {
            written(key, content);
        } else {
            ledger.confirm(database, key, Content.ABSENT);
            leftovers.addRefused(refusal, key);
        }
    }

    /// Fills a key that is absent. The commands must not be repeated, so a failure begins it anew.
    ///
    /// @return the reason if the target refuses it, and the key is absent again; null if it is written
    private @Nullable String fill(String key, long deadlineMillis, Content.Pieces pieces) throws IOException {
        Target target = targets.of(database);
        for (long began = System.nanoTime(); ; target.ask("DEL", key)) {
            try {
                pieces.forEach(piece -> {
                    for (List<String[]> requests : new PieceCommands(key, held).of(piece)) {
                        for (Object answer : target.askAllOnce(requests)) {
                            if (answer instanceof RespClient.Refused(String why))
                                throw new IllegalArgumentException(why);
                        }
                    }
                    onBatch.accept(0);
                });
                if (deadlineMillis >= 0
                        && target.ask("PEXPIREAT", key, "" + deadlineMillis) instanceof RespClient.Refused(String why))
                    throw new IllegalArgumentException(why);
                return null;
            } catch (Target.BrokenOffException broken) {
                target.await(began, String.valueOf(broken.getMessage()));
            } catch (MalformedException | IllegalArgumentException refused) {
                target.ask("DEL", key);
                return String.valueOf(refused.getMessage());
            }
        }
    }
}
