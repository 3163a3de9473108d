package io.quorate.server.command;

import io.quorate.core.command.Reply;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import java.util.ArrayList;
import java.util.List;

/// The reply to `HELLO`.
final class Greeting {
    private Greeting() {}

    /// @param id number of the connection
    /// @param protocol protocol version of the connection from now on
    /// @param mode `standalone`, `cluster` or `sentinel`, by which clients choose how to send requests
    static Reply of(long id, int protocol, String mode, Facts node) {
        List<Reply> facts = new ArrayList<>();
        add(facts, "server", Reply.bulk("redis"));
        add(facts, "version", Reply.bulk(ConnectionCommands.REDIS_VERSION));
        add(facts, "proto", Reply.integer(protocol));
        add(facts, "id", Reply.integer(id));
        add(facts, "mode", Reply.bulk(mode));
        add(facts, "role", Reply.bulk("master"));
        add(facts, "modules", Reply.EMPTY_ARRAY);
        String zone = availabilityZone(node.ports().configuration());
        if (!zone.isEmpty()) add(facts, "availability_zone", Reply.bulk(zone));
        add(facts, "quorate", Reply.bulk(node.version()));
        return new Reply.Pairs(facts);
    }

    /// The zone as Valkey reports it: empty unless one was given.
    static String availabilityZone(Configuration configuration) {
        return configuration.has(Keys.ZONE) ? configuration.get(Keys.ZONE) : "";
    }

    private static void add(List<Reply> facts, String name, Reply value) {
        facts.add(Reply.bulk(name));
        facts.add(value);
    }
}
