package io.quorate.server.command;

import io.quorate.core.command.Reply;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;

/// The reply to `HELLO`.
final class Greeting {
    private Greeting() {}

    /// @param id number of the connection
    /// @param protocol protocol version of the connection from now on
    /// @param mode `standalone`, `cluster` or `sentinel`, by which clients choose how to send requests
    static Reply of(long id, int protocol, String mode, Facts node) {
        var facts = new Fields();
        facts.add("server", "redis");
        facts.add("version", ConnectionCommands.REDIS_VERSION);
        facts.add("proto", protocol);
        facts.add("id", id);
        facts.add("mode", mode);
        facts.add("role", "master");
        facts.add("modules", Reply.EMPTY_ARRAY);
        String zone = availabilityZone(node.ports().configuration());
        if (!zone.isEmpty()) facts.add("availability_zone", zone);
        facts.add("quorate", node.version());
        return facts.reply();
    }

    /// The zone as Valkey reports it: empty unless one was given.
    static String availabilityZone(Configuration configuration) {
        return configuration.has(Keys.ZONE) ? configuration.get(Keys.ZONE) : "";
    }
}
