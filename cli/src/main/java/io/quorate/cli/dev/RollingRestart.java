package io.quorate.cli.dev;

import io.quorate.cli.status.Access;
import io.quorate.cli.status.AdminPort;
import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.ClusterReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Restarts the nodes of the running `dev`, one after the other, under load.
///
/// @param control the socket of the running `dev`
record RollingRestart(Path control, PrintWriter out) {
    private static final int CLIENTS = 8;
    /// Duration of the load before the first restart and after the last one.
    private static final Duration STEADY = Duration.ofSeconds(2);
    /// Time for a node to catch up; a node that takes longer hangs.
    private static final Duration WHOLE_WITHIN = Duration.ofMinutes(2);

    private static final long POLL_MILLIS = 100;
    /// Normal lag: never more than the requests in progress of all clients.
    private static final long LAG_ENTRIES_MAX = 10L * CLIENTS;

    private record Target(String name, ClientPort port, AdminPort admin) {}

    /// @return whether no operation failed
    boolean run() throws IOException, InterruptedException {
        List<Target> targets = targets();
        if (targets.size() < 3) {
            throw new DevException("a cluster of " + targets.size()
                    + " has no majority without one node (needs dev --nodes 3 or more)");
        }
        awaitWhole(targets);
        say(CLIENTS + " clients write and read while each node is restarted");
        var clients = SteadyClients.start(targets.stream().map(Target::port).toList(), CLIENTS);
        try (clients) {
            TimeUnit.NANOSECONDS.sleep(STEADY.toNanos());
            for (Target target : targets) {
                long began = System.nanoTime();
                Control.ask(control, List.of("restart", target.name()));
                awaitWhole(targets);
                double seconds = (System.nanoTime() - began) / 1e9;
                say(String.format(Locale.ROOT, "%s restarted, and has caught up after %.1f s", target.name(), seconds));
            }
            TimeUnit.NANOSECONDS.sleep(STEADY.toNanos());
        }
        say(clients.toString());
        return clients.failed() == 0;
    }

    private void say(String line) {
        out.println(line);
        out.flush();
    }

    private List<Target> targets() throws IOException {
        List<Target> targets = new ArrayList<>();
        AdminToken token = AdminToken.in(control.toAbsolutePath().resolveSibling(""));
        var access = new Access("", "", DevTls.context(Control.ask(control, List.of("certs"))));
        for (String line : Control.ask(control, List.of("ports")).lines().toList()) {
            String[] words = line.split(" ", -1);
            var port = new ClientPort("127.0.0.1", Integer.parseInt(words[1]), access);
            targets.add(new Target(words[0], port, token.at(Integer.parseInt(words[2]))));
        }
        return targets;
    }

    /// Waits until all nodes run and have caught up, because before that another restart could cost the majority.
    private void awaitWhole(List<Target> targets) throws IOException, InterruptedException {
        long began = System.nanoTime();
        for (Optional<String> missing = missing(targets); missing.isPresent(); missing = missing(targets)) {
            if (System.nanoTime() - began > WHOLE_WITHIN.toNanos()) {
                throw new DevException(
                        "the cluster has not recovered after " + WHOLE_WITHIN.toSeconds() + " s: " + missing.get());
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static Optional<String> missing(List<Target> targets) {
        long led = 0;
        long partitions = 0;
        for (Target target : targets) {
            try {
                ClusterReport said = ClusterReport.ask(target.admin());
                AdminPort.Answer ready = target.admin().get("/readyz");
                if (!ready.isOk())
                    return Optional.of(
                            target.name() + " is not ready (" + ready.body().strip() + ")");
                led += said.ledHere();
                partitions = Math.max(partitions, said.partitions().size());
                for (ClusterReport.Partition partition : said.partitions()) {
                    for (var lag : partition.lagEntries().entrySet()) {
                        if (lag.getValue() > LAG_ENTRIES_MAX) return Optional.of(lag.getKey() + " has not caught up");
                    }
                }
            } catch (IOException silent) {
                return Optional.of(target.name() + " does not answer");
            }
        }
        return led == partitions ? Optional.empty() : Optional.of((partitions - led) + " partitions have no leader");
    }
}
