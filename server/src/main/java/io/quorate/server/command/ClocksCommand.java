package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MULTI;

import io.quorate.core.clocks.ClockTable;
import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.server.config.Keys;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// `CLOCKS`: the offsets of the nodes' wall clocks to each other.
record ClocksCommand(Host host) {
    private static final NodeId ONLY = new NodeId(1);

    /// The name of a single node that was given none.
    private static final String UNNAMED = "this node";

    Command command() {
        return Command.named("clocks")
                .arity(1)
                .flags(NOSCRIPT, NO_MULTI)
                .tips("nondeterministic_output")
                .group("cluster")
                .since("0.1.0")
                .complexity("O(N^2) where N is the number of nodes")
                .summary("Returns the offset of each node's clock to each other one, with its error bound and its"
                        + " drift, and the nodes whose clocks are probably wrong.")
                .does(this::clocks);
    }

    private Reply clocks(Execution execution) {
        long allowedMillis = host.configuration().get(Keys.MAX_CLOCK_SKEW).toMillis();
        Optional<Membership> cluster = host.membership();
        if (cluster.isEmpty()) return alone(allowedMillis);
        var reply = new Reply.Later();
        execution.effect(() -> cluster.get()
                .compareClocks(table ->
                        reply.complete(() -> new ClocksReply(table, cluster.get()::nameOf, allowedMillis).reply())));
        return reply;
    }

    private Reply alone(long allowedMillis) {
        var table = new ClockTable(new TreeSet<>(List.of(ONLY)), new TreeSet<>(), new TreeMap<>());
        table.answers().put(ONLY, new TreeMap<>());
        String name = host.configuration().get(Keys.NAME);
        return new ClocksReply(table, _ -> name.isEmpty() ? UNNAMED : name, allowedMillis).reply();
    }
}
