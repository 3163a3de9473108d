package io.quorate.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A kind of request in a [LoadPlan], and the reply that it must get.
///
/// @param name name in messages and tables
/// @param arguments the command's name first
/// @param expected the type of the reply; any other type counts as an error
/// @param then a second part that is sent right after the first, in the same write: both replies count as one
public record Request(String name, List<Argument> arguments, ExpectedReply expected, Optional<Request> then) {
    /// Timeout of `WAIT`, milliseconds: a slower replica counts as an error.
    private static final String REPLICA_MILLIS = "1000";

    public Request {
        arguments = List.copyOf(arguments);
        if (arguments.isEmpty()) throw new IllegalArgumentException("request " + name + " has no arguments");
    }

    public Request(String name, List<Argument> arguments, ExpectedReply expected) {
        this(name, arguments, expected, Optional.empty());
    }

    /// A request that has the name of its command.
    ///
    /// @param arguments those after the command's name, each an [Argument] or a word
    public static Request of(ExpectedReply expected, String command, Object... arguments) {
        List<Argument> all = new ArrayList<>(List.of(new Argument.Literal(command)));
        for (Object argument : arguments) {
            all.add(argument instanceof Argument one ? one : new Argument.Literal(argument.toString()));
        }
        return new Request(command, all, expected);
    }

    /// `GET key`.
    public static Request get() {
        return of(ExpectedReply.BULK_STRING, "GET", new Argument.Key());
    }

    /// `SET key value`.
    ///
    /// @param valueBytes length of the value
    public static Request set(int valueBytes) {
        return of(ExpectedReply.SIMPLE_STRING, "SET", new Argument.Key(), new Argument.Value(valueBytes));
    }

    /// `MSET` of the key and those that follow it.
    public static Request setFollowing(int count, int valueBytes) {
        List<Argument> all = new ArrayList<>(List.of(new Argument.Literal("MSET")));
        for (int i = 0; i < count; i++) all.addAll(List.of(new Argument.Key(i), new Argument.Value(valueBytes)));
        return new Request("MSET", all, ExpectedReply.SIMPLE_STRING);
    }

    /// `INCR key`.
    public static Request increment() {
        return of(ExpectedReply.INTEGER, "INCR", new Argument.Key());
    }

    /// `SADD key member`.
    ///
    /// @param members number of different members of a set
    public static Request addMember(long members) {
        return of(ExpectedReply.INTEGER, "SADD", new Argument.Key(), new Argument.Member("member:", members));
    }

    /// Moves 1 from the key to any key of a space, in `MULTI` and `EXEC`.
    public static Request transfer(KeySpace keys) {
        Request exec = of(ExpectedReply.AGGREGATE, "EXEC");
        Request credit = before(exec, new Argument.Literal("INCR"), new Argument.Member(keys.prefix(), keys.count()));
        return before(before(credit, new Argument.Literal("DECR"), new Argument.Key()), new Argument.Literal("MULTI"));
    }

    private static Request before(Request rest, Argument... arguments) {
        return new Request("transfer", List.of(arguments), ExpectedReply.SIMPLE_STRING, Optional.of(rest));
    }

    /// `MGET` of any keys of a space.
    public static Request getMany(KeySpace keys, int count) {
        List<Argument> all = new ArrayList<>(List.of(new Argument.Literal("MGET")));
        for (int i = 0; i < count; i++) all.add(new Argument.Member(keys.prefix(), keys.count()));
        return new Request("MGET", all, ExpectedReply.AGGREGATE);
    }

    /// The same request behind a modifier, such as `AT causal`.
    public Request behind(Argument... modifier) {
        List<Argument> all = new ArrayList<>(List.of(modifier));
        all.addAll(arguments);
        return new Request(name, all, expected, then);
    }

    /// The same request, followed by `WAITAOF 1 1`: complete once Redis and one replica have synced the write.
    public Request andWaitForSyncs() {
        return new Request(name, arguments, expected, Optional.of(of(ExpectedReply.AGGREGATE, "WAITAOF", 1, 1, 0)));
    }

    /// The same request, followed by `WAIT 1`: complete once one replica of Redis has the write as well.
    public Request andWaitForReplica() {
        Request wait = of(ExpectedReply.POSITIVE_INTEGER, "WAIT", 1, REPLICA_MILLIS);
        return new Request(name, arguments, expected, Optional.of(wait));
    }
}
