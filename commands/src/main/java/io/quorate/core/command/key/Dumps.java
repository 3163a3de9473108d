package io.quorate.core.command.key;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Sequence;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.element.DumpedElements;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.command.hash.FieldExpiry;
import io.quorate.core.command.hash.Hashes;
import io.quorate.core.command.set.Sets;
import io.quorate.core.command.stream.StreamDumps;
import io.quorate.core.command.stream.Streams;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Form;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `DUMP` and `RESTORE`: values in Redis's own serialized form.
public final class Dumps {
    private Dumps() {}

    public static List<Command> commands(CommandLimits limits) {
        return List.of(
                named("dump")
                        .arity(2)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .complexity("O(N) where N is the length of the value")
                        .leaderless(Way.DESCRIBE)
                        .summary("Serializes the value of a key for `RESTORE`, here or in Redis 7.")
                        .syntax("key")
                        .examples("%key")
                        .does(Dumps::dump),
                named("restore")
                        .arity(-4)
                        .flags(WRITE, DENYOOM)
                        .categories(Command.Category.DANGEROUS)
                        .keys(KeyRange.one(1, OW, UPDATE))
                        .complexity("O(N) where N is the length of the value; O(N*log(N)) for sorted sets")
                        .announces(Events.ifResult(KeyEvents.Type.GENERIC, "restore"))
                        .needsLeader(Reason.NEWEST)
                        .summary("Sets a key to a value that `DUMP` has serialized, here or in Redis or Valkey, with a"
                                + " time to live in milliseconds, or 0 for none. `IDLETIME` sets the"
                                + " idle time of the key, and `FREQ` its number of uses for eviction by LFU.")
                        .syntax("key ttl serialized-value [REPLACE] [ABSTTL] [IDLETIME seconds] [FREQ frequency]")
                        .examples("%string 0 %dump REPLACE", "%string %millis %dump")
                        .does(new Restoring(limits)));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("generic").since("2.6.0").categories(Command.Category.KEYSPACE);
    }

    // ---- DUMP ----

    private static Reply dump(Execution execution) {
        Key key = execution.key(1);
        Head head = execution.read(key);
        if (head == null) return Reply.NULL;
        DumpWriter writer = writer(execution.transaction(), key, head);
        if (writer == null) return Reply.NULL;
        ByteSink payload = writer.end();
        return new Reply.Bulk(payload.array(), 0, payload.size());
    }

    /// The payload of a value; empty for a hash whose fields are all past their deadlines.
    public static Optional<byte[]> payload(Transaction transaction, Key key, Head head) {
        return Optional.ofNullable(writer(transaction, key, head))
                .map(writer -> writer.end().toByteArray());
    }

    /// @return null for a hash whose fields are all past their deadlines
    private static @Nullable DumpWriter writer(Transaction transaction, Key key, Head head) {
        return switch (head.type()) {
            case Head.HASH -> hash(new Members(transaction, key, Head.HASH, head));
            case Head.SET -> members(Form.SET, new Members(transaction, key, Head.SET, head));
            case Head.LIST -> list(new Sequence(transaction, key, head));
            case Head.SORTED_SET -> sortedSet(new Ranking(transaction, key, head));
            case Head.STREAM -> StreamDumps.writer(new StreamEntries(transaction, key, head));
            default -> {
                DumpWriter writer = DumpWriter.string(head.valueLength());
                writer.put(head.row(), head.valueOffset(), head.valueLength());
                yield writer;
            }
        };
    }

    private static @Nullable DumpWriter hash(Members hash) {
        long firstMillis = hash.firstDeadlineMillis();
        if (firstMillis == Head.NO_DEADLINE) return members(Form.HASH, hash);
        List<Members.Member> fields = hash.all();
        if (fields.isEmpty()) return null;
        hash.require(fields.stream().map(Members.Member::name).toList());
        DumpWriter writer = DumpWriter.hashWithTimes(fields.size(), firstMillis);
        for (Members.Member field : fields) {
            writer.putDeadline(hash.deadlineMillis(field.name()));
            writer.put(field.name());
            writer.put(field.value());
        }
        return writer;
    }

    private static DumpWriter members(Form form, Members members) {
        DumpWriter writer = DumpWriter.collection(form, members.count());
        for (Members.Member member : members.all()) {
            writer.put(member.name());
            if (form == Form.HASH) writer.put(member.value());
        }
        return writer;
    }

    private static DumpWriter list(Sequence sequence) {
        DumpWriter writer = DumpWriter.collection(Form.LIST, sequence.count());
        for (byte[] element : sequence.range(0, sequence.count())) writer.put(element);
        return writer;
    }

    private static DumpWriter sortedSet(Ranking ranking) {
        DumpWriter writer = DumpWriter.collection(Form.SORTED_SET, ranking.count());
        for (Scored scored : ranking.range(0, ranking.count())) {
            writer.put(scored.member());
            writer.putScore(scored.score());
        }
        return writer;
    }

    // ---- RESTORE ----

    private record Restoring(CommandLimits limits) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            RestoreOptions options = RestoreOptions.of(execution);
            Key key = execution.key(1);
            Transaction transaction = execution.transaction();
            if (!options.replaces() && transaction.exists(key)) {
                throw new Refusal("BUSYKEY Target key name already exists.");
            }
            long deadlineMillis = options.deadlineMillis(execution);
            byte[] payload = execution.argument(3);
            if (!Dump.isWhole(payload)) throw new Refusal("ERR DUMP payload version or checksum are wrong");
            Checked checked = readable(payload);
            Dump dump = checked.dump();
            if (dump.form().kind() == Form.Kind.STREAM) Streams.requireStreams(execution);
            if (dump.hasTimes()) FieldExpiry.requireTimes(execution);
            if (Deadlines.hasCome(deadlineMillis, execution)) {
                transaction.remove(key);
                return Reply.OK;
            }
            var plan = new Building.Plan(List.of(key), key, making(key, dump, deadlineMillis), (last, made) -> {
                if (made != null) last.put(key, made.withDeadline(deadlineMillis));
                options.use().ifPresent(use -> last.keyUses().give(use));
                return Reply.OK;
            });
            Dump.Size size = checked.size();
            return transaction.hasFeed(key) && Building.fitsEvent(limits, size.count(), size.bytes())
                    ? Building.whole(execution, this, plan)
                    : Building.of(execution, limits, this, plan);
        }
    }

    private record Checked(Dump dump, Dump.Size size) {}

    /// Checks the whole payload before it is used: a refusal halfway would leave rows behind.
    private static Checked readable(byte[] payload) {
        String foreign = Dump.foreign(payload);
        if (foreign != null) throw new Refusal("ERR Bad data format: " + foreign + ", which cannot be kept here");
        try {
            Dump dump = Dump.of(payload);
            return new Checked(dump, dump.check());
        } catch (MalformedException _) {
            if (!Dump.isNewer(payload)) throw new Refusal("ERR Bad data format");
            throw new Refusal("ERR Bad data format: written in RDB version " + Dump.version(payload)
                    + ", in a format that is not known here");
        }
    }

    private static Making making(Key key, Dump dump, long deadlineMillis) {
        if (dump.form().kind() == Form.Kind.STREAM) return StreamDumps.making(key, dump.streamParts());
        var elements = new DumpedElements(dump.elements());
        return switch (dump.form().kind()) {
            case STRING -> {
                Head string = Head.string(dump.elements().next(), deadlineMillis);
                yield (_, _) -> new Making.Progress(string, null);
            }
            case LIST -> Filling.of(key, Sequence.SHAPE, elements.walk(DumpedElements::next));
            case SET -> Filling.of(key, Sets.SHAPE, elements.walk(DumpedElements::next));
            case HASH -> Filling.of(key, Hashes.SHAPE, elements.walk(DumpedElements::nextField));
            case SORTED_SET -> Filling.of(key, Ranking.SHAPE, elements.walk(DumpedElements::nextScored));
            case STREAM -> throw new IllegalStateException("made above");
        };
    }
}
