package io.quorate.server.command;

import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;

/// The reply to `HELLO`.
final class Greeting {
    private Greeting() {}

    /// @param id number of the connection
    /// @param protocol protocol version of the connection from now on
    /// @param mode `standalone`, `cluster` or `sentinel`, by which clients choose how to send requests
    /// @param version Quorate's version
    static Reply of(long id, int protocol, String mode, String version) {
        List<Reply> facts = new ArrayList<>();
        add(facts, "server", Reply.bulk("redis"));
        add(facts, "version", Reply.bulk(ConnectionCommands.REDIS_VERSION));
        add(facts, "proto", Reply.integer(protocol));
        add(facts, "id", Reply.integer(id));
        add(facts, "mode", Reply.bulk(mode));
        add(facts, "role", Reply.bulk("master"));
        add(facts, "modules", Reply.EMPTY_ARRAY);
        add(facts, "quorate", Reply.bulk(version));
        return new Reply.Pairs(facts);
    }

    private static void add(List<Reply> facts, String name, Reply value) {
        facts.add(Reply.bulk(name));
        facts.add(value);
    }
}
