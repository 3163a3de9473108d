package io.quorate.server.command;

import io.quorate.core.command.NamedValues;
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
        var facts = new NamedValues();
        facts.with("server", "redis");
        facts.with("version", ConnectionCommands.REDIS_VERSION);
        facts.with("proto", protocol);
        facts.with("id", id);
        facts.with("mode", mode);
        facts.with("role", "master");
        facts.with("modules", Reply.EMPTY_ARRAY);
        String zone = availabilityZone(node.ports().configuration());
        if (!zone.isEmpty()) facts.with("availability_zone", zone);
        facts.with("quorate", node.version());
        return facts.reply();
    }

    /// The zone as Valkey reports it: empty unless one was given.
    static String availabilityZone(Configuration configuration) {
        return configuration.has(Keys.ZONE) ? configuration.get(Keys.ZONE) : "";
    }
}
