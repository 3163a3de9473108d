package io.quorate.tools.plan;

import io.quorate.cli.AskedNode;
import io.quorate.cli.status.ClientPort;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.table.Table;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.cluster.ClusterLayout;
import java.io.IOException;
import java.net.ConnectException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a [Cluster] from one of its nodes.
final class Running {
    private Running() {}

    /// @param needsSizes whether the leaders are asked for the sizes of their partitions
    /// @param warn takes a sentence about each table whose size is not known
    static Cluster ask(ClientPort node, boolean needsSizes, Consumer<String> warn) throws IOException {
        ClusterLayout layout = layout(node);
        if (layout.metadata().index() == 0) throw new IOException(node + " does not know its cluster yet");
        Map<PartitionId, Double> bytes = new TreeMap<>();
        var cluster = new Cluster(layout.metadata(), bytes, layout.voters());
        for (Table table : needsSizes ? cluster.owners() : List.<Table>of()) {
            Map<Object, Long> sizes = sizes(node.reply("TABLE", "PARTITIONS", table.name()));
            List<Cluster.Part> parts = cluster.partsOf(table);
            for (Cluster.Part part : parts)
                bytes.put(part.id(), (double) sizes.getOrDefault(part.id().toString(), 0L));
            if (sizes.size() < parts.size())
                warn.accept("the size of " + (parts.size() - sizes.size()) + " partitions of " + table.name()
                        + " is not known, and counts as 0; --data sets all sizes");
        }
        return cluster;
    }

    private static ClusterLayout layout(ClientPort node) throws IOException {
        try {
            return node.layout();
        } catch (ConnectException nobody) {
            throw AskedNode.unreachable(node.toString(), nobody);
        } catch (IOException | MalformedException failure) {
            throw new IOException(
                    node + " gives no layout: " + failure.getMessage()
                            + " (ask a cluster's node of this version, or describe the cluster with --nodes)",
                    failure);
        }
    }

    /// The sizes in a reply to `TABLE PARTITIONS`, by the names of the partitions.
    private static Map<Object, Long> sizes(@Nullable Object reply) {
        Map<Object, Long> sizes = new LinkedHashMap<>();
        for (Object each : reply instanceof List<?> all ? all : List.of()) {
            if (each instanceof List<?> pairs && pairs.get(pairs.indexOf("bytes") + 1) instanceof Long size)
                sizes.put(pairs.get(pairs.indexOf("partition") + 1), size);
        }
        return sizes;
    }
}
