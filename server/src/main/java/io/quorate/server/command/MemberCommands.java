package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MULTI;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.node.admin.MemberRequests.Outcome;
import java.util.Optional;

/// `NODE`: lists, adds, maintains, replaces and removes the nodes of the cluster, rewinds their time, and ends an
/// upgrade.
record MemberCommands(Host host) {
    private static final String ALONE =
            "ERR this node does not belong to a cluster: start it with --join, see docs/operate/operations.md";

    /// The container and its subcommands.
    Command command() {
        return Command.named("node")
                .arity(-2)
                .group("cluster")
                .since("0.1.0")
                .complexity("Depends on subcommand.")
                .summary("A container for commands about the nodes of a cluster.")
                .subcommand(named("add", 3, "Gives a node that has joined a share of the data.")
                        .flags(ADMIN, NOSCRIPT, NO_MULTI)
                        .syntax("name")
                        .examples("%node")
                        .does(execution -> rearrange(execution, new Rearrangement.Add(word(execution, 2)))))
                .subcommand(named(
                                "replace",
                                -4,
                                "Puts a node that has joined in the place of another one, which is removed.")
                        .flags(ADMIN, NOSCRIPT, NO_MULTI)
                        .syntax("old new [FORCE]")
                        .examples("%node %node")
                        .does(this::replace))
                .subcommand(named("remove", -3, "Moves a node's replicas to the others, then removes it.")
                        .flags(ADMIN, NOSCRIPT, NO_MULTI)
                        .syntax("name [FORCE]")
                        .examples("%node")
                        .does(this::remove))
                .subcommand(named(
                                "maintenance",
                                -3,
                                "Has a node hand its leads over, and holds its repair off; OFF ends that.")
                        .flags(ADMIN, NOSCRIPT, NO_MULTI)
                        .syntax("name [ON | OFF]")
                        .examples("%node ON")
                        .does(this::maintain))
                .subcommand(named("rewind", 2, "Sets the time of data that are ahead of the clocks back to the clocks.")
                        .flags(ADMIN, NOSCRIPT, NO_MULTI)
                        .does(this::rewind))
                .subcommand(named(
                                "upgrade",
                                3,
                                "Ends an upgrade: turns on what the last release lacks, and refuses that release.")
                        .flags(ADMIN, NOSCRIPT, NO_MULTI)
                        .syntax("FINISH")
                        .examples("FINISH")
                        .does(this::finishUpgrade))
                .subcommand(named("report", 2, "Returns this node's view of its cluster, in JSON.")
                        .complexity("O(N) where N is the number of partitions")
                        .does(_ -> Reply.bulk(cluster().report())))
                .subcommand(named(
                                "layout",
                                2,
                                "Returns members, tables and replicas in the binary form that quorate plan reads.")
                        .flags(ADMIN, NOSCRIPT)
                        .complexity("O(N) where N is the number of partitions")
                        .reach(_ -> Reach.READS_ALL) // the bounds of ranges are keys
                        .does(_ -> Reply.bulk(cluster().layout())))
                .does(execution -> Reply.error(Errors.unknownSubcommand("node", execution.argument(1))));
    }

    private static Command.Declaration named(String name, int arity, String summary) {
        return Command.named("node|" + name)
                .arity(arity)
                .group("cluster")
                .since("0.1.0")
                .summary(summary);
    }

    private Membership cluster() {
        return host.membership().orElseThrow(() -> new Refusal(ALONE));
    }

    private static String word(Execution execution, int place) {
        return Errors.quoted(execution.argument(place));
    }

    private Reply replace(Execution execution) {
        String old = word(execution, 2);
        String by = word(execution, 3);
        return rearrange(
                execution,
                isForced(execution, 4)
                        ? new Rearrangement.GiveUp(old, Optional.of(by))
                        : new Rearrangement.Replace(old, by));
    }

    private Reply remove(Execution execution) {
        String node = word(execution, 2);
        return rearrange(
                execution,
                isForced(execution, 3)
                        ? new Rearrangement.GiveUp(node, Optional.empty())
                        : new Rearrangement.Remove(node));
    }

    private Reply maintain(Execution execution) {
        boolean isOn = execution.count() == 3 || execution.says(3, "ON");
        if (execution.count() > 4 || !isOn && !execution.says(3, "OFF")) throw new Refusal(Errors.SYNTAX);
        return rearrange(execution, new Rearrangement.Maintain(word(execution, 2), isOn));
    }

    private static boolean isForced(Execution execution, int place) {
        if (execution.count() == place) return false;
        if (execution.count() == place + 1 && execution.says(place, "FORCE")) return true;
        throw new Refusal(Errors.SYNTAX);
    }

    private Reply rearrange(Execution execution, Rearrangement wish) {
        Membership cluster = cluster();
        var reply = new Reply.Later();
        execution.effect(() -> cluster.rearrange(wish, outcome -> reply.complete(() -> replyTo(outcome))));
        return reply;
    }

    private Reply finishUpgrade(Execution execution) {
        if (!execution.says(2, "FINISH")) throw new Refusal(Errors.SYNTAX);
        if (host.membership().isPresent()) return rearrange(execution, new Rearrangement.FinishUpgrade());
        var reply = new Reply.Later();
        execution.effect(() -> host.finishUpgrade(failure -> reply.complete(() -> failure.isPresent()
                ? new Reply.Error("ERR the upgrade is not finished: " + failure.get()
                        + "; try again, as older releases may be refused already")
                : Reply.bulk("the upgrade is finished: older releases are refused"))));
        return reply;
    }

    private Reply rewind(Execution execution) {
        var reply = new Reply.Later();
        execution.effect(() -> host.timekeeper().rewind(outcome -> reply.complete(() -> replyTo(outcome))));
        return reply;
    }

    static Reply replyTo(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Begun(String words) -> Reply.bulk(words);
            case Outcome.Refused(String reason) -> Reply.error("ERR " + reason);
            case Outcome.Uncertain(String reason) -> Reply.error("UNCERTAIN " + reason);
        };
    }
}
