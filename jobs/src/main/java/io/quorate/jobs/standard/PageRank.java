package io.quorate.jobs.standard;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.storage.StorageLevel;
import scala.Tuple2;

/// Page rank by power iteration (Brin and Page 1998, section 2.1). The ranks add up to 1.
///
/// The links are shuffled once, and stay on the executors. A round sends the ranks there, 8 bytes for each node, and
/// sums what comes back. So the nodes must fit into memory, but not the links.
///
/// @param names the nodes, sorted
/// @param ranks the rank of each node
/// @param isStable whether the ranks had stopped changing in the last round
record PageRank(List<String> names, double[] ranks, long links, int rounds, boolean isStable) {
    /// The chance that a walk follows a link, instead of jumping to any node.
    private static final double DAMPING = 0.85;
    /// The iteration ends when all ranks together change by less. They are then off by less than 6 times as much.
    private static final double CHANGE_MAX = 1e-5;

    /// @param graph nodes with the nodes that they link to; a node may be listed several times, or only as a target
    static PageRank of(JavaPairRDD<String, List<String>> graph, JavaSparkContext context, int roundsMax) {
        JavaPairRDD<String, List<String>> merged = graph.reduceByKey(PageRank::both, context.defaultParallelism());
        List<String> names = new ArrayList<>(
                new TreeSet<>(merged.mapPartitions(PageRank::names).collect()));
        Broadcast<List<String>> known = context.broadcast(names);
        JavaRDD<int[][]> blocks = merged.mapPartitions(nodes ->
                        List.<int[][]>of(numbered(nodes, known.value())).iterator())
                .persist(StorageLevel.MEMORY_AND_DISK());
        long links = blocks.map(block ->
                        Arrays.stream(block).mapToLong(node -> node.length - 1).sum())
                .fold(0L, Long::sum);

        double[] ranks = new double[names.size()];
        Arrays.fill(ranks, 1.0 / ranks.length);
        double change = 1;
        int rounds = 0;
        for (; rounds < roundsMax && change > CHANGE_MAX; rounds++) {
            Broadcast<double[]> sent = context.broadcast(ranks);
            double[] next = blocks.map(block -> shares(block, sent.value())).reduce(PageRank::sum);
            sent.unpersist(false);
            // The rank that no link carries goes to all nodes: that of jumps, and that of nodes without links.
            double rest = (1 - Arrays.stream(next).sum()) / next.length;
            change = 0;
            for (int i = 0; i < next.length; i++) {
                next[i] += rest;
                change += Math.abs(next[i] - ranks[i]);
            }
            ranks = next;
        }
        blocks.unpersist(false);
        return new PageRank(names, ranks, links, rounds, change <= CHANGE_MAX);
    }

    private static List<String> both(List<String> a, List<String> b) {
        return Stream.concat(a.stream(), b.stream()).toList();
    }

    private static Iterator<String> names(Iterator<Tuple2<String, List<String>>> nodes) {
        Set<String> names = new HashSet<>();
        nodes.forEachRemaining(node -> {
            names.add(node._1());
            names.addAll(node._2());
        });
        return names.iterator();
    }

    /// An array for each node: its own number, then the numbers of its targets, each once.
    private static int[][] numbered(Iterator<Tuple2<String, List<String>>> nodes, List<String> names) {
        Map<String, Integer> numbers = new HashMap<>();
        for (String name : names) numbers.put(name, numbers.size());
        List<int[]> block = new ArrayList<>();
        nodes.forEachRemaining(node ->
                block.add(Stream.concat(Stream.of(node._1()), node._2().stream().distinct())
                        .mapToInt(name -> Objects.requireNonNull(numbers.get(name)))
                        .toArray()));
        return block.toArray(int[][]::new);
    }

    /// The rank that the links of a block carry to each node.
    private static double[] shares(int[][] block, double[] ranks) {
        double[] shares = new double[ranks.length];
        for (int[] node : block) {
            for (int i = 1; i < node.length; i++) shares[node[i]] += DAMPING * ranks[node[0]] / (node.length - 1);
        }
        return shares;
    }

    private static double[] sum(double[] a, double[] b) {
        for (int i = 0; i < a.length; i++) a[i] += b[i];
        return a;
    }
}
