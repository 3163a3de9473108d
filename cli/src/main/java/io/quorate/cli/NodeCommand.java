package io.quorate.cli;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.status.InDoubt;
import io.quorate.cli.status.MoveReport;
import io.quorate.cli.terminal.CommandName;
import io.quorate.cli.terminal.Consent;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate node`: adds, replaces and removes nodes of a running cluster.
@Command(
        name = "node",
        description = {
            "Adds, replaces, removes or maintains nodes of a running cluster. A command can be interrupted and repeated: the"
                    + " cluster continues the change by itself.",
            "Start a new node with --join and the addresses of the cluster. It has no data until one of these commands:"
        })
final class NodeCommand extends CommandGroup {
    /// The options of all commands here, and the progress of a change.
    static final class Cluster {
        private static final long LOOK_MILLIS = 500;

        /// Looks without a finished move after which the progress is printed anyway.
        private static final int LOOKS_A_LINE = 10;

        /// Looks without a lead that is handed over, after which the rest is taken to stay.
        private static final int IDLE_LOOKS_MAX = 30;

        @Mixin
        private AskedNode node;

        @Option(names = "--no-wait", description = "Do not wait until the change is complete.")
        private boolean isNotWaiting;

        /// The asked node's view of its cluster; empty if the node does not answer.
        Optional<ClusterReport> report() {
            try {
                return Optional.of(ClusterReport.ask(node.port()));
            } catch (IOException _) {
                return Optional.empty(); // the request itself reports the reason
            }
        }

        /// Sends a request, and prints its answer.
        private ClientPort request(PrintWriter out, String... request) throws IOException {
            return node.ask(asked -> {
                out.println(asked.ask(request));
                out.flush();
                return asked;
            });
        }

        /// Begins or ends the maintenance of a node, and waits until it has handed over what it can.
        int maintain(PrintWriter out, String name, boolean isOn) throws IOException, InterruptedException {
            ClientPort asked = request(out, "NODE", "MAINTENANCE", name, isOn ? "ON" : "OFF");
            if (isNotWaiting || !isOn) return 0;
            long least = Long.MAX_VALUE;
            for (int idleCount = 0; idleCount < IDLE_LOOKS_MAX; idleCount++) {
                long led = ClusterReport.ask(asked).ledBy(name);
                if (led == 0) {
                    out.println("done; " + name + " leads nothing. Afterwards: `" + CommandName.typed()
                            + " node maintenance " + name + " --off`");
                    return 0;
                }
                if (led < least) idleCount = 0;
                least = Math.min(least, led);
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
            out.println(name + " still leads " + least + " partitions, which have no other fit replica now: see `"
                    + CommandName.typed() + " status --partitions`");
            return 1;
        }

        /// Requests a change, and prints its progress until it is complete.
        ///
        /// @param leaving the node that will be removed; empty if there is none
        int carryOut(PrintWriter out, Optional<String> leaving, String... request)
                throws IOException, InterruptedException {
            // A new node may take the name as soon as it is free.
            Optional<String> id = leaving.flatMap(name -> report().flatMap(before -> before.idOf(name)));
            ClientPort asked = request(out, request);
            if (isNotWaiting) return 0;
            int lookCount = 0;
            for (long told = -1; ; TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS)) {
                ClusterReport report;
                try {
                    report = ClusterReport.ask(asked);
                } catch (IOException silent) {
                    out.println(asked + " no longer answers (" + silent.getMessage()
                            + "); the cluster continues the change: ask another node with `" + CommandName.typed()
                            + " status`");
                    return 1;
                }
                long left = report.outOfPlace();
                boolean isThere = id.map(report::hasId)
                        .orElse(leaving.filter(report::isMember).isPresent());
                boolean isMoving = left > 0 || report.leaderlessOutOfPlace() > 0;
                if (isMoving
                        && !isThere
                        && leaving.isPresent()
                        && !report.silentMembers().isEmpty()) {
                    String silent = String.join(", ", report.silentMembers());
                    out.println(leaving.get() + " is removed; some partitions wait for " + silent + ": start " + silent
                            + ", or repeat this command with --force for each node that is lost");
                    return 0;
                }
                if (!isMoving && !isThere) {
                    out.println("done"
                            + leaving.map(name -> "; " + name + " is removed, and its folder is of no more use")
                                    .orElse(""));
                    if (List.of(request).getLast().equals("FORCE"))
                        InDoubt.ask(asked).forEach(out::println);
                    return 0;
                }
                if (left > 0 && (left != told || ++lookCount % LOOKS_A_LINE == 0)) {
                    out.println(left + " of " + report.partitions().size() + " partitions are yet to move");
                    MoveReport.ask(asked).forEach(out::println);
                }
                out.flush();
                told = left;
            }
        }
    }

    /// The options of the commands after which a node is gone.
    static final class Removal {
        @Option(
                names = "--force",
                description = "The node is lost for good: remove it at once, and rebuild partitions that have no"
                        + " majority without it from their best surviving replica. Prints what may be lost.")
        private boolean isForced;

        @Mixin
        private Consent consent;

        /// @param loss the protection that the cluster loses with the node
        void requireConsent(String name, Optional<String> loss) {
            consent.require(
                    name + " can never return"
                            + (isForced ? ", and writes that only it has are lost" : "")
                            + loss.map(its -> ". Without " + name + " " + its).orElse(""),
                    isForced ? "Give it up" : "Remove it");
        }

        String[] request(String... words) {
            return Stream.concat(Stream.of(words), isForced ? Stream.of("FORCE") : Stream.empty())
                    .toArray(String[]::new);
        }
    }

    @Command(
            name = "add",
            description = "Gives a new node that has joined a share of the data: a cluster of N nodes grows to N + 1.",
            mixinStandardHelpOptions = true,
            sortOptions = false)
    int add(
            @Mixin Cluster cluster,
            @Parameters(paramLabel = "NAME", description = "Name of the new node, as given by --name.") String name)
            throws IOException, InterruptedException {
        return cluster.carryOut(out(), Optional.empty(), "NODE", "ADD", name);
    }

    @Command(
            name = "replace",
            description =
                    "Puts a new node that has joined in the place of another one, which may be dead and is removed.",
            mixinStandardHelpOptions = true,
            sortOptions = false)
    int replace(
            @Mixin Cluster cluster,
            @Mixin Removal removal,
            @Parameters(paramLabel = "OLD", description = "The node to remove.") String old,
            @Parameters(paramLabel = "NEW", description = "The node that replaces it.") String by)
            throws IOException, InterruptedException {
        removal.requireConsent(old, Optional.empty());
        return cluster.carryOut(out(), Optional.of(old), removal.request("NODE", "REPLACE", old, by));
    }

    @Command(
            name = "remove",
            description = "Moves a node's replicas to the others, then removes the node for ever.",
            mixinStandardHelpOptions = true,
            sortOptions = false)
    int remove(
            @Mixin Cluster cluster,
            @Mixin Removal removal,
            @Parameters(paramLabel = "NAME", description = "The node to remove.") String name)
            throws IOException, InterruptedException {
        removal.requireConsent(name, cluster.report().flatMap(report -> report.lossWithout(name)));
        return cluster.carryOut(out(), Optional.of(name), removal.request("NODE", "REMOVE", name));
    }

    @Command(
            name = "maintenance",
            description = "Has a node hand its leads over, and keeps its replicas from being rebuilt while it is down.",
            mixinStandardHelpOptions = true,
            sortOptions = false)
    int maintenance(
            @Mixin Cluster cluster,
            @Option(names = "--off", description = "End the maintenance.") boolean isOff,
            @Parameters(paramLabel = "NAME", description = "The node.") String name)
            throws IOException, InterruptedException {
        return cluster.maintain(out(), name, !isOff);
    }
}
