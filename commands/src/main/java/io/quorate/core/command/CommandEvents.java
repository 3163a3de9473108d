package io.quorate.core.command;

import io.quorate.core.store.Key;
import io.quorate.core.store.KeyChanges;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The events of keys that a command causes, with Redis's names and in Redis's order.
///
/// An event follows from the command's name, its reply and what it has written. So few commands announce anything
/// ([Execution#announce]), and nothing is done while no events are wanted.
final class CommandEvents {
    /// When a command causes its event for its first key.
    private enum When {
        /// If the reply is not zero, null or empty.
        REPLIED,
        /// If something was written.
        WROTE,
        /// If both hold.
        ADDED
    }

    /// @param name the event's name
    private record Cause(KeyEvents.Type type, String name, When when) {}

    private static final Map<String, Cause> CAUSES = causes();

    private final Execution execution;
    private final Reply reply;
    private final KeyChanges changes;
    /// The keys whose deletion is announced after the command's own event.
    private final List<Key> removed = new ArrayList<>();
    /// The heads of the new keys of `MSET` and its kind: each is announced right before its first event.
    private final Set<RowKey> created = new LinkedHashSet<>();

    private CommandEvents(Execution execution, Reply reply) {
        this.execution = execution;
        this.reply = reply;
        changes = execution.transaction().takeChanges();
    }

    private static Map<String, Cause> causes() {
        Map<String, Cause> all = new TreeMap<>();
        add(all, KeyEvents.Type.STRING, When.WROTE, "append", "setrange", "setbit", "incrbyfloat");
        for (String name : List.of("incr", "decr", "incrby", "decrby")) {
            all.put(name, new Cause(KeyEvents.Type.STRING, "incrby", When.WROTE));
        }
        all.put("pfadd", new Cause(KeyEvents.Type.STRING, "pfadd", When.REPLIED));
        all.put("pfmerge", new Cause(KeyEvents.Type.STRING, "pfadd", When.REPLIED));
        add(all, KeyEvents.Type.LIST, When.REPLIED, "lpush", "rpush", "lpop", "rpop", "lset", "lrem");
        all.put("lpushx", new Cause(KeyEvents.Type.LIST, "lpush", When.REPLIED));
        all.put("rpushx", new Cause(KeyEvents.Type.LIST, "rpush", When.REPLIED));
        all.put("linsert", new Cause(KeyEvents.Type.LIST, "linsert", When.WROTE));
        add(all, KeyEvents.Type.HASH, When.WROTE, "hincrbyfloat", "hincrby");
        all.put("hdel", new Cause(KeyEvents.Type.HASH, "hdel", When.REPLIED));
        all.put("hset", new Cause(KeyEvents.Type.HASH, "hset", When.WROTE));
        all.put("hmset", new Cause(KeyEvents.Type.HASH, "hset", When.REPLIED));
        all.put("hsetnx", new Cause(KeyEvents.Type.HASH, "hset", When.REPLIED));
        add(all, KeyEvents.Type.SET, When.REPLIED, "sadd", "srem", "spop");
        add(
                all,
                KeyEvents.Type.SORTED_SET,
                When.REPLIED,
                "zrem",
                "zremrangebyscore",
                "zremrangebyrank",
                "zremrangebylex");
        add(all, KeyEvents.Type.SORTED_SET, When.REPLIED, "zpopmin", "zpopmax");
        all.put("zincrby", new Cause(KeyEvents.Type.SORTED_SET, "zincr", When.WROTE));
        all.put("zadd", new Cause(KeyEvents.Type.SORTED_SET, "zadd", When.WROTE));
        all.put("geoadd", new Cause(KeyEvents.Type.SORTED_SET, "zadd", When.WROTE));
        add(all, KeyEvents.Type.STREAM, When.REPLIED, "xdel", "xtrim", "xsetid");
        add(all, KeyEvents.Type.STREAM, When.ADDED, "xadd");
        add(all, KeyEvents.Type.GENERIC, When.REPLIED, "persist", "restore");
        return all;
    }

    private static void add(Map<String, Cause> all, KeyEvents.Type type, When when, String... names) {
        for (String name : names) all.put(name, new Cause(type, name, when));
    }

    /// Announces the events of a command once its run is known to count.
    ///
    /// @param writeCount number of the transaction's writes before the command
    static void announce(Command command, Execution execution, Reply reply, long writeCount) {
        if (reply instanceof Reply.Error) return;
        boolean hasWritten = execution.transaction().writeCount() > writeCount;
        var events = new CommandEvents(execution, reply);
        events.announceFound(command.name());
        events.announce(command.name(), hasWritten);
        for (KeyChanges.Event event : events.changes.events()) {
            if (events.created.remove(event.key().head())) events.add(KeyEvents.Type.NEW, "new", event.key());
            events.add(event.type(), event.name(), event.key());
        }
        for (Key key : events.removed) events.add(KeyEvents.Type.GENERIC, "del", key);
    }

    /// Announces what the command has found out about keys, and the keys that it has created.
    private void announceFound(String name) {
        // These commands announce the new key themselves, even if it replaces another; SWAPDB announces nothing.
        boolean isMove =
                name.startsWith("rename") || name.equals("copy") || name.equals("smove") || name.equals("swapdb");
        for (Key key : changes.expired()) add(KeyEvents.Type.EXPIRED, "expired", key);
        for (Key key : changes.withExpiredFields()) add(KeyEvents.Type.HASH, "hexpired", key);
        for (Key key : changes.missed()) add(KeyEvents.Type.MISSED, "keymiss", key);
        for (KeyChanges.Change change : changes.changes()) {
            boolean isNew = !change.existed() && change.exists() && !isMove;
            if (isNew && name.startsWith("mset")) created.add(change.key().head());
            else if (isNew) add(KeyEvents.Type.NEW, "new", change.key());
            if (change.existed() && !change.exists()) removed.add(change.key());
        }
    }

    private void announce(String name, boolean hasWritten) {
        Cause cause = CAUSES.get(name);
        if (cause != null) {
            boolean happens =
                    (cause.when() == When.REPLIED || hasWritten) && (cause.when() == When.WROTE || isSomething(reply));
            boolean isIncrement = name.equals("zadd") && hasOption("INCR", 2);
            if (happens) add(cause.type(), isIncrement ? "zincr" : cause.name(), execution.key(1));
            return;
        }
        switch (name) {
            case "set", "setnx", "getset", "setex", "psetex" -> announceSet(name);
            case "getex" -> {
                if (hasWritten && removed.isEmpty()) {
                    add(KeyEvents.Type.GENERIC, hasOption("PERSIST", 2) ? "persist" : "expire", execution.key(1));
                }
            }
            case "expire", "pexpire", "expireat", "pexpireat" -> {
                if (isSomething(reply) && removed.isEmpty()) add(KeyEvents.Type.GENERIC, "expire", execution.key(1));
            }
            case "bitfield" -> {
                if (hasWritten && hasChangedField()) add(KeyEvents.Type.STRING, "setbit", execution.key(1));
            }
            case "bitop" -> announceStored(KeyEvents.Type.STRING, "set", 2);
            case "rename", "renamenx" -> {
                removed.clear();
                if (!isSomething(reply) || !hasWritten) return;
                add(KeyEvents.Type.NEW, "new", execution.key(2));
                add(KeyEvents.Type.GENERIC, "rename_from", execution.key(1));
                add(KeyEvents.Type.GENERIC, "rename_to", execution.key(2));
            }
            case "move" -> {
                removed.clear();
                if (!isSomething(reply)) return;
                add(KeyEvents.Type.GENERIC, "move_from", execution.key(1));
                announceStored(KeyEvents.Type.GENERIC, "move_to", 0);
            }
            case "copy" -> {
                removed.clear();
                if (!isSomething(reply)) return;
                announceStored(KeyEvents.Type.NEW, "new", 0);
                announceStored(KeyEvents.Type.GENERIC, "copy_to", 0);
            }
            case "swapdb" -> removed.clear();
            case "ltrim" -> {
                if (hasWritten || execution.transaction().exists(execution.key(1))) {
                    add(KeyEvents.Type.LIST, "ltrim", execution.key(1));
                }
            }
            case "lmove", "blmove" -> {
                if (isSomething(reply)) announceMove(execution.says(3, "LEFT"), execution.says(4, "LEFT"));
            }
            case "rpoplpush", "brpoplpush" -> {
                if (isSomething(reply)) announceMove(false, true);
            }
            case "smove" -> {
                if (!isSomething(reply) || !hasWritten) return;
                add(KeyEvents.Type.SET, "srem", execution.key(1));
                announceRemoved();
                Key to = execution.key(2);
                for (KeyChanges.Change change : changes.changes()) {
                    if (!change.key().head().equals(to.head())) continue;
                    if (!change.existed()) add(KeyEvents.Type.NEW, "new", to);
                    add(KeyEvents.Type.SET, "sadd", to);
                }
            }
            case "lmpop", "blmpop" -> announcePopped(KeyEvents.Type.LIST, hasOption("LEFT", 2) ? "lpop" : "rpop");
            case "blpop", "brpop" -> announcePopped(KeyEvents.Type.LIST, name.substring(1));
            case "zmpop", "bzmpop" ->
                announcePopped(KeyEvents.Type.SORTED_SET, hasOption("MIN", 2) ? "zpopmin" : "zpopmax");
            case "bzpopmin", "bzpopmax" -> announcePopped(KeyEvents.Type.SORTED_SET, name.substring(1));
            case "sinterstore", "sunionstore", "sdiffstore" -> announceStored(KeyEvents.Type.SET, name, 1);
            case "zinterstore", "zunionstore", "zdiffstore", "zrangestore", "geosearchstore" ->
                announceStored(KeyEvents.Type.SORTED_SET, name, 1);
            case "sort" -> announceSorted();
            case "georadius", "georadiusbymember" -> announceStored(KeyEvents.Type.SORTED_SET, "georadiusstore", 0);
            case "xgroup|create", "xgroup|setid", "xgroup|destroy", "xgroup|createconsumer", "xgroup|delconsumer" -> {
                // The reply to DELCONSUMER is the number of entries that were pending, which may be 0.
                if (hasWritten) add(KeyEvents.Type.STREAM, name.replace('|', '-'), execution.key(2));
            }
            default -> {}
        }
    }

    private void announceSet(String name) {
        boolean expires = name.endsWith("ex")
                || name.equals("set")
                        && (hasOption("EX", 3) || hasOption("PX", 3) || hasOption("EXAT", 3) || hasOption("PXAT", 3));
        for (KeyChanges.Change change : changes.changes()) {
            if (!change.exists()) continue;
            add(KeyEvents.Type.STRING, "set", change.key());
            if (expires) add(KeyEvents.Type.GENERIC, "expire", change.key());
        }
    }

    /// True if `BITFIELD` has changed a field. In its reply null stands for a change that would have overflowed.
    private boolean hasChangedField() {
        if (!(reply instanceof Reply.Array(List<Reply> results))) return false;
        int result = 0;
        for (int i = 2; i < execution.count(); ) {
            if (execution.says(i, "OVERFLOW")) {
                i += 2;
                continue;
            }
            boolean isRead = execution.says(i, "GET");
            if (!isRead && !(results.get(result) instanceof Reply.Null)) return true;
            result++;
            i += isRead ? 3 : 4;
        }
        return false;
    }

    /// @param place that of the destination; 0 if options name it
    private void announceStored(KeyEvents.Type type, String event, int place) {
        for (KeyChanges.Change change : changes.changes()) {
            boolean isDestination = place == 0
                    || change.key().head().equals(execution.key(place).head());
            if (isDestination && change.exists()) add(type, event, change.key());
        }
    }

    /// A sort may also have written to the hashes that it has read: it deletes fields that are past their deadlines.
    private void announceSorted() {
        for (int place = 2; place + 1 < execution.count(); place++) {
            if (execution.says(place, "STORE")) announceStored(KeyEvents.Type.LIST, "sortstore", place + 1);
        }
    }

    private void announceMove(boolean fromLeft, boolean toLeft) {
        add(KeyEvents.Type.LIST, toLeft ? "lpush" : "rpush", execution.key(2));
        add(KeyEvents.Type.LIST, fromLeft ? "lpop" : "rpop", execution.key(1));
    }

    /// The reply begins with the key.
    private void announcePopped(KeyEvents.Type type, String event) {
        if (reply instanceof Reply.Array(List<Reply> elements)
                && !elements.isEmpty()
                && elements.getFirst() instanceof Reply.Bulk(byte[] bytes, int offset, int length)) {
            byte[] key = Arrays.copyOfRange(bytes, offset, offset + length);
            add(type, event, Key.of(execution.database(), key));
        }
    }

    private void announceRemoved() {
        for (Key key : removed) add(KeyEvents.Type.GENERIC, "del", key);
        removed.clear();
    }

    private void add(KeyEvents.Type type, String event, Key key) {
        KeyEvents events = execution.transaction().events();
        if (!events.want(type)) return;
        execution.effect(() -> {
            execution.caller().awaitReply();
            events.happened(type, event, key);
        });
    }

    private boolean hasOption(String word, int from) {
        for (int i = from; i < execution.count(); i++) if (execution.says(i, word)) return true;
        return false;
    }

    /// False for zero, null and empty replies.
    private static boolean isSomething(Reply reply) {
        return switch (reply) {
            case Reply.Int(long value) -> value > 0;
            case Reply.Bool(boolean value) -> value;
            case Reply.Null _, Reply.NullArray _ -> false;
            case Reply.Array(List<Reply> elements) -> !elements.isEmpty();
            case Reply.Members(List<Reply> elements) -> !elements.isEmpty();
            case Reply.Couples(List<Reply> elements) -> !elements.isEmpty();
            default -> true;
        };
    }
}
