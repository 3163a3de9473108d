package io.quorate.core.shard.salt;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.store.Head;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The way in which a command runs on a salted key.
///
/// @param type that of the values which it is for; 0 for any
/// @param step for a command about members, the arguments of each; else 0
record Form(Kind kind, int type, int step) {
    enum Kind {
        /// The anchor answers.
        ANCHOR,

        /// Each member goes to its part.
        MEMBERS,

        /// All parts answer, and their replies are joined.
        WHOLE,

        /// `COUNTER ADD`.
        ADDITION,

        /// The sum of a counter's parts is read or changed.
        SUM,

        /// The command itself reads all parts, through the interceptor.
        SORTED,
        /// The command is about each of its keys as a whole.
        EACH_KEY
    }

    /// Stands for all arguments: the command has one member.
    private static final int REST = Integer.MAX_VALUE;

    /// The form of a command.
    ///
    /// @throws Refusal if it has none
    static Form of(Command command, Table table) {
        return switch (command.name()) {
            case "type", "exists", "touch", "ttl", "pttl", "lock", "renew", "unlock" -> new Form(Kind.ANCHOR, 0, 0);
            case "sadd", "srem", "sismember", "smismember" -> new Form(Kind.MEMBERS, Head.SET, 1);
            case "hget", "hmget", "hdel", "hexists", "hstrlen" -> new Form(Kind.MEMBERS, Head.HASH, 1);
            case "hset", "hmset" -> new Form(Kind.MEMBERS, Head.HASH, 2);
            case "hsetnx", "hincrby", "hincrbyfloat" -> new Form(Kind.MEMBERS, Head.HASH, REST);
            case "scard", "smembers" -> new Form(Kind.WHOLE, Head.SET, 0);
            case "hlen", "hgetall", "hkeys", "hvals" -> new Form(Kind.WHOLE, Head.HASH, 0);
            case "sort", "sort_ro" -> new Form(Kind.SORTED, Head.SET, 0);
            case Salt.ADD -> new Form(Kind.ADDITION, Head.STRING, 0);
            case "get", "set", "incr", "incrby", "decr", "decrby" -> new Form(Kind.SUM, Head.STRING, 0);
            case "mget", "del", "unlink" -> new Form(Kind.EACH_KEY, 0, 0);
            default -> throw unfit(table, "'" + command.name() + "'");
        };
    }

    static Refusal unfit(Table table, String what) {
        return new Refusal("ERR table '" + table.name()
                + "' has salt, and keeps only counters, sets and hashes without TTLs: " + what
                + " needs a table without salt");
    }

    /// The places of a command's members among its arguments, by their parts.
    ///
    /// @throws Refusal if a member lacks its value
    SortedMap<Integer, List<Integer>> places(Command command, byte[][] arguments, Parts parts) {
        if ((arguments.length - 2) % width(arguments) != 0) throw new Refusal(Errors.wrongArity(command.name()));
        SortedMap<Integer, List<Integer>> places = new TreeMap<>();
        for (int place = 2; place < arguments.length; place += width(arguments)) {
            places.computeIfAbsent(parts.indexOf(arguments[place]), _ -> new ArrayList<>())
                    .add(place);
        }
        return places;
    }

    /// Number of arguments of each member.
    int width(byte[][] arguments) {
        return Math.min(step, arguments.length - 2);
    }
}
