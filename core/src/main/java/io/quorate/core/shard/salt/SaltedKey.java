package io.quorate.core.shard.salt;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.Sums;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Transaction;
import io.quorate.core.table.Table;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One salted key in one run of a command.
final class SaltedKey {
    private static final byte[] DUMMY = {'0'};
    private static final BigInteger LEAST = BigInteger.valueOf(Long.MIN_VALUE);
    private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

    private final Execution execution;
    private final Transaction transaction;
    private final Partitions partitions;
    private final CommandTable commands;
    private final Table table;
    private final Parts parts;

    SaltedKey(Execution execution, Partitions partitions, CommandTable commands, Table table, byte[] key) {
        this.execution = execution;
        this.partitions = partitions;
        this.commands = commands;
        this.table = table;
        transaction = execution.transaction();
        parts = new Parts(key, table.spread().salt());
    }

    private Key keyOf(byte[] bytes) {
        return Key.of(execution.database(), bytes);
    }

    /// True if the run may use the keys of all partitions.
    private boolean reachesAll() {
        return partitions.isAlone() || transaction.spansPartitions();
    }

    /// Has the request start again over several partitions, unless it runs so.
    private void reachAll() {
        if (!reachesAll()) throw NotResidentException.elsewhere();
    }

    /// The head of the anchor, with the beginnings of all parts in memory.
    private @Nullable Head whole() {
        reachAll();
        transaction.requirePrefixes(Stream.concat(Stream.of(parts.key()), parts.all().stream())
                .map(this::keyOf)
                .toList());
        return transaction.headPrefix(keyOf(parts.key()));
    }

    /// @return whether the key exists
    private boolean requireType(int type) {
        Head anchor = whole();
        if (anchor != null && anchor.type() != type) throw new Refusal(Errors.WRONG_TYPE);
        return anchor != null;
    }

    /// Counts a client's lookup of the key. Those of its parts do not count.
    private boolean found(boolean exists) {
        transaction.countLookup(keyOf(parts.key()), exists);
        return exists;
    }

    /// Creates or deletes the anchor, after a write that may have created or deleted parts.
    private void keepAnchor(int type) {
        boolean hasParts = parts.all().stream().anyMatch(part -> transaction.exists(keyOf(part)));
        if (!hasParts) transaction.remove(keyOf(parts.key()));
        if (!hasParts || transaction.exists(keyOf(parts.key()))) return;
        byte[] name = KeySpan.bytes(type == Head.SET ? "sadd" : type == Head.HASH ? "hset" : "set");
        run(
                Objects.requireNonNull(commands.find(name)),
                type == Head.HASH
                        ? new byte[][] {name, parts.key(), DUMMY, DUMMY}
                        : new byte[][] {name, parts.key(), DUMMY});
    }

    private Reply run(Command command, byte[][] arguments) {
        Execution part = execution.part(arguments);
        Reply reply = command.body().execute(part);
        execution.effect(part::takeEffect);
        return reply;
    }

    private boolean isHere(byte[] part) {
        return partitions.isIn(execution.partition(), part) && transaction.exists(keyOf(part));
    }

    // ---- Sets and hashes ----

    Reply members(Command command, Form form) {
        byte[][] arguments = execution.arguments();
        SortedMap<Integer, List<Integer>> places = form.places(command, arguments, parts);
        byte[] first = parts.get(places.firstKey());
        boolean isOnePart = places.size() == 1 && isHere(first);
        boolean exists = isOnePart || requireType(form.type());
        if (!command.mayWrite()) found(exists);
        var byPlace = new TreeMap<Integer, Reply>();
        List<Reply> replies = new ArrayList<>();
        places.forEach((index, its) -> {
            List<byte[]> words = new ArrayList<>(List.of(arguments[0], parts.get(index)));
            for (int place : its) words.addAll(Arrays.asList(arguments).subList(place, place + form.width(arguments)));
            replies.add(run(command, words.toArray(byte[][]::new)));
            if (!(replies.getLast() instanceof Reply.Array(List<Reply> each))) return;
            for (int i = 0; i < its.size(); i++) byPlace.put(its.get(i), each.get(i));
        });
        if (command.mayWrite() && !(isOnePart && isHere(first))) {
            var _ = whole();
            keepAnchor(form.type());
        }
        return byPlace.isEmpty() ? joined(replies) : Reply.array(List.copyOf(byPlace.values()));
    }

    Reply all(Command command, Form form) {
        found(requireType(form.type()));
        transaction.require(parts.all().stream().map(this::keyOf).toList());
        return joined(parts.all().stream()
                .map(part -> run(command, new byte[][] {execution.argument(0), part}))
                .toList());
    }

    private static Reply joined(List<Reply> replies) {
        if (replies.size() == 1) return replies.getFirst();
        List<Reply> elements = replies.stream()
                .flatMap(reply -> switch (reply) {
                    case Reply.Array(List<Reply> its) -> its.stream();
                    case Reply.Members(List<Reply> its) -> its.stream();
                    case Reply.Pairs(List<Reply> its) -> its.stream();
                    default -> Stream.empty();
                })
                .toList();
        return switch (replies.getFirst()) {
            case Reply.Int _ ->
                Reply.integer(replies.stream().mapToLong(Sums::valueOf).sum());
            case Reply.Array _ -> Reply.array(elements);
            case Reply.Members _ -> new Reply.Members(elements);
            case Reply.Pairs _ -> new Reply.Pairs(elements);
            default -> replies.getFirst();
        };
    }

    // ---- Counters ----

    // Each part stays between its shares of the least and the greatest 64-bit number. So no additions to single parts
    // can make the sum overflow (escrow: O'Neil 1986). An addition that would leave these bounds reads all parts.

    /// The value of a part. Earlier releases kept it within no bounds.
    private BigInteger valueOf(byte[] part) {
        Head head = execution.head(keyOf(part), Head.STRING);
        return head == null ? BigInteger.ZERO : new BigInteger(KeySpan.bound(head.value()));
    }

    private void put(int index, BigInteger value) {
        transaction.put(keyOf(parts.get(index)), Head.string(KeySpan.bytes(value.toString())));
    }

    private boolean fits(int index, BigInteger value) {
        // Most values are far from both bounds.
        return value.bitLength() < Long.SIZE - Byte.SIZE
                || parts.shareOf(LEAST, index).compareTo(value) <= 0
                        && value.compareTo(parts.shareOf(GREATEST, index)) <= 0;
    }

    private BigInteger sum() {
        transaction.require(parts.all().stream().map(this::keyOf).toList());
        return parts.all().stream().map(this::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
    }

    /// Adds to a part of this partition. The first addition creates all parts, so that no later one needs another.
    Reply add(long amount) {
        int index = 0;
        while (!reachesAll() && index < parts.count() && !partitions.isIn(execution.partition(), parts.get(index)))
            index++;
        boolean exists = reachesAll() ? requireType(Head.STRING) : index < parts.count() && isHere(parts.get(index));
        BigInteger after = exists ? valueOf(parts.get(index)).add(BigInteger.valueOf(amount)) : null;
        if (after != null && fits(index, after)) {
            put(index, after);
        } else {
            long _ = addToSum(amount);
        }
        execution.announce(KeyEvents.Type.STRING, "incrby", keyOf(parts.key()));
        return Reply.OK;
    }

    /// Adds to the first part, or spreads the sum evenly if a part would be out of its bounds.
    ///
    /// @return the new sum
    private long addToSum(long amount) {
        boolean exists = requireType(Head.STRING);
        BigInteger total = (exists ? sum() : BigInteger.ZERO).add(BigInteger.valueOf(amount));
        if (total.bitLength() >= Long.SIZE) throw new Refusal("ERR increment or decrement would overflow");
        BigInteger first = valueOf(parts.get(0)).add(BigInteger.valueOf(amount));
        if (exists
                && IntStream.range(0, parts.count()).allMatch(i -> fits(i, i == 0 ? first : valueOf(parts.get(i))))) {
            put(0, first);
        } else {
            for (int i = 0; i < parts.count(); i++) put(i, parts.shareOf(total, i));
            keepAnchor(Head.STRING);
        }
        return total.longValue();
    }

    Reply counter(Command command) {
        String name = command.name();
        if (name.equals("get")) return found(requireType(Head.STRING)) ? Reply.bulk(sum().toString()) : Reply.NULL;
        if (name.equals("set")) {
            byte[] value = execution.argument(2);
            if (execution.count() > 3 || !Numbers.isInteger(value, 0, value.length))
                throw Form.unfit(table, "SET with options, or of anything but an integer,");
            var _ = delete();
            long _ = addToSum(execution.integer(2));
            return Reply.OK;
        }
        long step = name.endsWith("by") ? execution.integer(2) : 1;
        if (name.equals("decrby") && step == Long.MIN_VALUE) throw new Refusal("ERR decrement would overflow");
        return Reply.integer(addToSum(name.startsWith("decr") ? -step : step));
    }

    // ---- Any type ----

    /// The value for `MGET`.
    Reply value() {
        Head anchor = whole();
        found(anchor != null);
        return anchor == null || anchor.type() != Head.STRING ? Reply.NULL : Reply.bulk(sum().toString());
    }

    /// @return whether the key existed
    boolean delete() {
        if (whole() == null) return false;
        for (byte[] part : parts.all()) transaction.remove(keyOf(part));
        return transaction.remove(keyOf(parts.key()));
    }
}
