package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.SystemCommand;
import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.workload.Session;
import io.quorate.server.client.RespClient;
import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// A fault or a change of the members that moves much data. Replicas may still move when it returns.
enum Upheaval {
    DEATH("stays dead until it is repaired, and returns") {
        @Override
        void befall(Stage stage, int node) throws IOException, InterruptedException {
            stage.cluster().kill(node);
            stage.awaitRest("the repair of", node, member -> member.condition().equals("dead"));
            stage.cluster().launch(node);
            stage.cluster().awaitReady(node);
        }
    },
    LOST_DISK("loses its disk") {
        @Override
        void befall(Stage stage, int node) throws IOException, InterruptedException {
            ClusterProcesses cluster = stage.cluster();
            String former = stage.report().idOf(ClusterProcesses.name(node)).orElseThrow();
            cluster.kill(node);
            WorkFolder.delete(cluster.data(node));
            cluster.launch(node);
            cluster.awaitReady(node);
            stage.await("the end of the former " + ClusterProcesses.name(node), now -> !now.hasId(former));
        }
    },
    FULL_DISK("has a full disk for 40 s") {
        @Override
        void befall(Stage stage, int node) throws IOException, InterruptedException {
            Path filler = stage.around().disk(node).folder().resolve("filler");
            long free = Files.getFileStore(filler.getParent()).getUnallocatedSpace();
            // The file system refuses the last blocks, and keeps those that it has given.
            SystemCommand.run(List.of("sh", "-c", "fallocate -l $0 \"$1\" || :", "" + free, filler.toString()));
            String alarm = "the disk of " + ClusterProcesses.name(node) + " is full";
            stage.await("the alarm", now -> now.alarms().stream().anyMatch(its -> its.startsWith(alarm)));
            stage.waiting().pass(Duration.ofSeconds(40));
            Files.delete(filler);
        }
    },
    JOIN("joins") {
        @Override
        void befall(Stage stage, int node) throws IOException, InterruptedException {
            ClusterProcesses cluster = stage.cluster();
            if (node == cluster.size())
                cluster.add(stage.around().sites().get(node), System.getProperty("java.class.path"));
            else cluster.launch(node);
            cluster.awaitReady(node);
            stage.await("the arrival of a node", now -> now.isMember(ClusterProcesses.name(node)));
            var _ = stage.operator().askLine("NODE ADD " + ClusterProcesses.name(node));
        }
    },
    LEAVE("leaves") {
        @Override
        void befall(Stage stage, int node) throws IOException, InterruptedException {
            String name = ClusterProcesses.name(node);
            var _ = stage.operator().askLine("NODE REMOVE " + name);
            stage.await("the removal of " + name, now -> !now.isMember(name));
            stage.cluster().kill(node);
            WorkFolder.delete(stage.cluster().data(node));
        }
    },
    WEIGHT("gets another weight") {
        @Override
        void befall(Stage stage, int node) throws IOException, InterruptedException {
            try (var client = new RespClient(stage.cluster().address(node), ANSWER_MILLIS)) {
                boolean isUsual = List.of("weight", "1").equals(client.call("CONFIG", "GET", "weight"));
                client.call("CONFIG", "SET", "weight", isUsual ? "2" : "1");
            }
            stage.waiting().pass(Duration.ofSeconds(2));
        }
    };

    private static final int ANSWER_MILLIS = 30_000;
    private static final Duration MOVES_WITHIN = Duration.ofMinutes(20);

    /// Lets some time pass, and goes on checking the clients' replies meanwhile.
    interface Waiting {
        void pass(Duration time) throws InterruptedException;
    }

    /// The cluster in which it takes place.
    record Stage(ClusterProcesses cluster, Surroundings around, Session operator, Waiting waiting) {
        ClusterReport report() throws IOException {
            String said = String.valueOf(operator.askLine("NODE REPORT"));
            return ClusterReport.ask(() -> said);
        }

        /// @throws IOException if it takes too long
        void await(String what, Predicate<ClusterReport> isSo) throws IOException, InterruptedException {
            long began = System.nanoTime();
            for (ClusterReport now = report(); !isSo.test(now); now = report()) {
                if (System.nanoTime() - began > MOVES_WITHIN.toNanos())
                    throw new IOException("waited " + MOVES_WITHIN.toMinutes() + " minutes for " + what + "; "
                            + now.outOfPlace() + " partitions are out of place; alarms: " + now.alarms());
                waiting.pass(Duration.ofSeconds(2));
            }
        }

        /// Waits until a node is in some state, and no replica is out of its place.
        void awaitRest(String what, int node, Predicate<ClusterReport.Member> isSo)
                throws IOException, InterruptedException {
            String name = ClusterProcesses.name(node);
            await(
                    what + " " + name,
                    now -> now.outOfPlace() + now.leaderlessOutOfPlace() == 0
                            && now.members().stream()
                                    .filter(member -> member.name().equals(name))
                                    .filter(member -> !member.state().equals("removed"))
                                    .allMatch(isSo));
        }
    }

    private final String text;

    Upheaval(String text) {
        this.text = text;
    }

    abstract void befall(Stage stage, int node) throws IOException, InterruptedException;

    String of(int node) {
        return ClusterProcesses.name(node) + " " + text;
    }
}
