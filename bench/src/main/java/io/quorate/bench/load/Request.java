package io.quorate.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A kind of request in a [Workload], and the reply that it must get.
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

    /// `GET key`.
    public static Request get() {
        return new Request("GET", List.of(new Argument.Literal("GET"), new Argument.Key()), ExpectedReply.BULK_STRING);
    }

    /// `SET key value`.
    ///
    /// @param valueBytes length of the value
    public static Request set(int valueBytes) {
        return new Request(
                "SET",
                List.of(new Argument.Literal("SET"), new Argument.Key(), new Argument.Value(valueBytes)),
                ExpectedReply.SIMPLE_STRING);
    }

    /// `MSET` of the key and those that follow it.
    public static Request setFollowing(int count, int valueBytes) {
        List<Argument> all = new ArrayList<>(List.of(new Argument.Literal("MSET")));
        for (int i = 0; i < count; i++) all.addAll(List.of(new Argument.Key(i), new Argument.Value(valueBytes)));
        return new Request("MSET", all, ExpectedReply.SIMPLE_STRING);
    }

    /// `INCR key`.
    public static Request increment() {
        return new Request("INCR", List.of(new Argument.Literal("INCR"), new Argument.Key()), ExpectedReply.INTEGER);
    }

    /// `SADD key member`.
    ///
    /// @param members number of different members of a set
    public static Request addMember(long members) {
        return new Request(
                "SADD",
                List.of(new Argument.Literal("SADD"), new Argument.Key(), new Argument.Member("member:", members)),
                ExpectedReply.INTEGER);
    }

    /// Moves 1 from the key to any key of a space, in `MULTI` and `EXEC`.
    public static Request transfer(KeySpace keys) {
        var exec = new Request("EXEC", List.of(new Argument.Literal("EXEC")), ExpectedReply.AGGREGATE);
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

    /// The same request, followed by `WAIT 1`: complete once one replica of Redis has the write as well.
    public Request andWaitForReplica() {
        List<Argument> wait =
                List.of(new Argument.Literal("WAIT"), new Argument.Literal("1"), new Argument.Literal(REPLICA_MILLIS));
        return new Request(
                name, arguments, expected, Optional.of(new Request("WAIT", wait, ExpectedReply.POSITIVE_INTEGER)));
    }
}
