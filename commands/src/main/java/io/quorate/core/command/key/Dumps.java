package io.quorate.core.command.key;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Making;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.MalformedException;
import java.util.List;

/// `DUMP` and `RESTORE`: values in Redis's own serialized form.
public final class Dumps {
    private Dumps() {}

    public static List<Command> commands(CommandLimits limits, ValueTypes types) {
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
                        .does(run -> dump(run, types)),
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
                        .does(new Restoring(limits, types)));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("generic").since("2.6.0").categories(Command.Category.KEYSPACE);
    }

    // ---- DUMP ----

    private static Reply dump(Execution execution, ValueTypes types) {
        Key key = execution.key(1);
        Head head = execution.read(key);
        if (head == null) return Reply.NULL;
        DumpWriter writer = types.of(head.type()).dump(execution.transaction(), key, head);
        if (writer == null) return Reply.NULL;
        ByteSink payload = writer.end();
        return new Reply.Bulk(payload.array(), 0, payload.size());
    }

    // ---- RESTORE ----

    private record Restoring(CommandLimits limits, ValueTypes types) implements Command.Body {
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
            Checked checked = readable(payload, types);
            Dump dump = checked.dump();
            if (Deadlines.hasCome(deadlineMillis, execution)) {
                transaction.remove(key);
                return Reply.OK;
            }
            Making making = checked.type().restore(key, dump, deadlineMillis);
            var plan = new Building.Plan(List.of(key), key, making, (last, made) -> {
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

    private record Checked(Dump dump, ValueType type, Dump.Size size) {}

    private static Checked readable(byte[] payload, ValueTypes types) {
        ValueType type = null;
        try {
            Dump dump = Dump.of(payload);
            type = types.named(dump.typeName());
            if (type != null) return new Checked(dump, type, type.check(dump));
        } catch (MalformedException _) {
            // Refused below.
        }
        String foreign = type == null ? Dump.foreign(payload) : null;
        if (foreign != null) throw new Refusal("ERR Bad data format: " + foreign + ", which cannot be kept here");
        if (!Dump.isNewer(payload)) throw new Refusal("ERR Bad data format");
        throw new Refusal("ERR Bad data format: written in RDB version " + Dump.version(payload)
                + ", in a format that is not known here");
    }
}
