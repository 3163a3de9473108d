package io.quorate.core.control.metadata;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Clusters that tests start with.
public final class Samples {
    private Samples() {}

    public static Class<?>[] kindsOfChange() {
        return Stream.of(Change.class, Change.OfMoves.class, Change.OfRepair.class, Change.OfLayout.class)
                .flatMap(kind -> Stream.of(kind.getPermittedSubclasses()))
                .filter(Class::isRecord)
                .toArray(Class<?>[]::new);
    }

    public static NodeId node(int number) {
        return new NodeId(number);
    }

    public static ProcessId process(int number) {
        return new ProcessId(node(number), 1);
    }

    public static ReplicaSet replicas(int... numbers) {
        List<NodeId> nodes = new ArrayList<>();
        for (int number : numbers) nodes.add(node(number));
        return ReplicaSet.of(nodes);
    }

    public static Newcomer newcomer(ProcessId process, String zone) {
        String name = "n" + process.node().value();
        return new Newcomer(process, new Description(name, List.of(name + ":7000"), zone, 1));
    }

    public static Newcomer newcomer(int number) {
        return newcomer(process(number), "");
    }

    /// Nodes 1 to `nodes`, in one zone, with `default` placed on the ring.
    public static Metadata cluster(int nodes, int partitions) {
        List<Newcomer> founders = new ArrayList<>();
        for (int number = 1; number <= nodes; number++) founders.add(newcomer(number));
        return apply(
                Metadata.EMPTY,
                Founding.formed(77, new Partitioning(partitions), founders, Preset.STRONG.table("default")));
    }

    public static Metadata apply(Metadata metadata, Change change) {
        return switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed changed -> changed.metadata();
            case Metadata.Outcome.Refused refused -> throw new AssertionError(change + ": " + refused.reason());
        };
    }

    public static String refusal(Metadata metadata, Change change) {
        return switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed changed -> throw new AssertionError("allowed: " + change);
            case Metadata.Outcome.Refused refused -> refused.reason();
        };
    }
}
