package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.server.net.ClientConnection;

/// `MONITOR`: shows a client the requests of all clients of its node, until `RESET` or the end of the connection.
record MonitorCommand(Host host) {

    Command command() {
        return Command.named("monitor")
                .arity(1)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .group("server")
                .summary("Shows the requests of all clients of the node as they are carried out.")
                .reach(_ -> Reach.READS_ALL)
                .does(this::monitor);
    }

    private Reply monitor(Execution execution) {
        if (!execution.isAlone()) throw new Refusal("ERR MONITOR isn't allowed for DENY BLOCKING client");
        execution.effect(() -> host.clients().monitors().begin(ClientConnection.of(execution.caller())));
        return Reply.OK;
    }
}
