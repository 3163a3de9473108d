package io.quorate.sim.cluster.story;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeProcess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A cluster client for each partition of the table `default`, which writes one key again and again.
final class Writers {
    private static final long PAUSE_NANOS = 20_000_000;

    /// After this time a writer asks another node.
    private static final long TIMEOUT_NANOS = 200_000_000;

    private final ClusterRun<NodeProcess> run;
    private final List<Writer> writers = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private long longestGapNanos;

    Writers(Story story) {
        run = story.run;
        for (int i = 0; i < story.partitions(TableName.DEFAULT).size(); i++)
            writers.add(new Writer(i, keyIn(story, i)));
        writers.forEach(Writer::write);
    }

    private static String keyIn(Story story, int partition) {
        return Stream.iterate(0, number -> number + 1)
                .map(number -> "w" + number)
                .filter(key -> story.spans().numberOf(HashSlot.of(key.getBytes(StandardCharsets.UTF_8))) == partition)
                .findFirst()
                .orElseThrow();
    }

    /// Lets time pass until a further write of every partition is acknowledged, which must be within a minute.
    void awaitAll() {
        long since = run.nowNanos();
        if (!run.await(() -> writers.stream().allMatch(its -> its.acknowledgedNanos > since), 60 * Story.SECOND))
            throw new AssertionError(run.violation().orElse("not all partitions take writes"));
    }

    /// The time of the last acknowledged write of a partition.
    long acknowledgedNanos(int partition) {
        return writers.get(partition).acknowledgedNanos;
    }

    /// The longest time between two acknowledged writes of a partition, since [#forget].
    long longestGapNanos() {
        return longestGapNanos;
    }

    /// The writes that were refused, late or uncertain, since [#forget]. A refusal that names another leader
    /// does not count.
    List<String> failures() {
        return failures;
    }

    void forget() {
        longestGapNanos = 0;
        failures.clear();
    }

    private final class Writer {
        private final int partition;
        private final String key;
        private NodeId asked = new NodeId(1);
        private long acknowledgedNanos = run.nowNanos();

        /// Numbers the request under way, so that a late reply to an earlier one is ignored.
        private long endedCount;

        Writer(int partition, String key) {
            this.partition = partition;
            this.key = key;
        }

        void write() {
            long number = endedCount;
            NodeProcess process = run.fleet().process(asked).orElse(null);
            if (process == null) {
                next(Optional.empty(), PAUSE_NANOS);
                return;
            }
            new NodeCall(run, process, reply -> end(number, process, reply)).send("SET " + key + " v");
            run.after(TIMEOUT_NANOS, () -> end(number, process, Optional.empty()));
        }

        private void end(long number, NodeProcess process, Optional<Reply> reply) {
            if (number != endedCount) return;
            if (reply.equals(Optional.of(Reply.OK))) {
                longestGapNanos = Math.max(longestGapNanos, run.nowNanos() - acknowledgedNanos);
                acknowledgedNanos = run.nowNanos();
                next(Optional.of(asked), PAUSE_NANOS);
            } else if (reply.filter(its -> Callers.isError(its, "MOVED") || Callers.isError(its, "TRYAGAIN node "))
                    .isPresent()) {
                var known = process.node().metadata().placements().find(OneTable.id(partition));
                next(known.flatMap(PartitionState::leader).map(ProcessId::node), PAUSE_NANOS / 4);
            } else {
                failures.add("partition " + partition + ", " + asked + ": " + reply);
                next(Optional.empty(), PAUSE_NANOS / 4);
            }
        }

        private void next(Optional<NodeId> node, long delayNanos) {
            endedCount++;
            asked = node.orElseGet(() -> run.fleet().any(run.chance()));
            run.after(delayNanos, this::write);
        }
    }
}
