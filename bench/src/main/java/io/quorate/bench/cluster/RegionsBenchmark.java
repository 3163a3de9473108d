package io.quorate.bench.cluster;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures n1 to n3 in `eu`, n4 in `us` and n5 in `ap`, with a round trip of 80 ms between the regions.
public final class RegionsBenchmark implements Benchmark {
    private static final List<String> REGIONS = List.of("eu", "eu", "eu", "us", "ap");
    private static final int EU = 1;
    private static final int US = 4;
    private static final int DISTANCE_MILLIS = 80;

    /// A request below this time has made no distant round trip.
    private static final int LOCAL_MILLIS = DISTANCE_MILLIS / 4;

    private static final int KEYS = 200;
    private static final int DOCUMENTS = 5_000;
    private static final int PIPELINE = 50;

    private final Runner runner;

    public RegionsBenchmark(Runner runner) {
        this.runner = runner;
    }

    @Override
    public void run() throws IOException {
        double plain;
        try (var cluster = new LocalCluster(runner.launcher(), runner.folder(), arguments("no"))) {
            prepare(cluster);
            plain = bytesOfDocuments(cluster);
        }
        try (var cluster = new LocalCluster(runner.launcher(), runner.folder(), arguments("yes"))) {
            prepare(cluster);
            double share = bytesOfDocuments(cluster) / plain;
            runner.add("bytes between regions for JSON, to no compression", share, "x", Aim.atMost(0.5));
            latencies(cluster);
            loss(cluster);
        }
    }

    private static List<List<String>> arguments(String compresses) {
        return REGIONS.stream()
                .map(region -> List.of(
                        ServerCommand.SPREAD,
                        "--region",
                        region,
                        "--set",
                        "peer-faults=yes",
                        "--set",
                        "region-compression=" + compresses))
                .toList();
    }

    private static void prepare(LocalCluster cluster) throws IOException {
        for (int from = 1; from <= REGIONS.size(); from++) {
            var lines = new StringBuilder();
            for (int to = 1; to <= REGIONS.size(); to++) {
                if (!REGIONS.get(from - 1).equals(REGIONS.get(to - 1)))
                    lines.append("delay n" + to + " " + DISTANCE_MILLIS / 2 + "\n");
            }
            cluster.setFaults(from, lines.toString());
        }
        cluster.call("TABLE CREATE wide leader-region=eu survive=region");
    }

    // ---- Compression ----

    private static double bytesOfDocuments(LocalCluster cluster) throws IOException {
        var random = new SplittableRandom(1);
        double before = bytesBetweenRegions(cluster);
        try (RespClient client = cluster.client(EU)) {
            for (int sent = 0; sent < DOCUMENTS; sent += PIPELINE) {
                client.send(IntStream.range(sent, sent + PIPELINE)
                        .mapToObj(number -> new String[] {"SET", "wide:order" + number, order(random)})
                        .toList());
                for (int i = 0; i < PIPELINE; i++)
                    if (client.receive() instanceof RespClient.Refused(String why)) throw new IOException(why);
            }
        }
        Calm.sleep(Duration.ofMillis(500)); // the nodes renew these figures five times a second
        return bytesBetweenRegions(cluster) - before;
    }

    private static double bytesBetweenRegions(LocalCluster cluster) throws IOException {
        double sum = 0;
        for (int node = 1; node <= REGIONS.size(); node++)
            sum += cluster.metric(node, "quorate_peer_sent_bytes_total.*between_regions");
        return sum;
    }

    /// An order of about 700 bytes, with random identifiers and amounts.
    private static String order(SplittableRandom random) {
        String items = IntStream.range(0, random.nextInt(2, 8))
                .mapToObj(_ -> String.format(
                        Locale.ROOT,
                        "{\"sku\":\"SKU-%06d\",\"quantity\":%d,\"price\":%.2f,\"currency\":\"EUR\",\"warehouse\":\"W%02d\"}",
                        random.nextInt(1_000_000),
                        random.nextInt(1, 6),
                        random.nextDouble(500),
                        random.nextInt(20)))
                .collect(Collectors.joining(","));
        return String.format(
                Locale.ROOT,
                "{\"id\":\"%s\",\"created_at\":\"%s\",\"status\":\"paid\",\"customer\":{\"id\":%d,\"email\":\"user%d@example.com\"},"
                        + "\"shipping\":{\"postal_code\":\"%05d\",\"country\":\"DE\",\"method\":\"standard\"},\"items\":[%s]}",
                new UUID(random.nextLong(), random.nextLong()),
                Instant.ofEpochSecond(1_800_000_000L + random.nextInt(86_400)),
                random.nextInt(10_000_000),
                random.nextInt(10_000_000),
                random.nextInt(100_000),
                items);
    }

    // ---- Latencies ----

    private void latencies(LocalCluster cluster) throws IOException {
        cluster.call("TABLE CREATE home leader-region=eu survive=zone follower-regions=us,ap");
        cluster.call("TABLE CREATE loose replication=quorum n=5");
        try (RespClient eu = cluster.client(EU);
                RespClient us = cluster.client(US)) {
            eu.call("CONSISTENCY", "causal");
            latency("write in eu, survive=zone", eu, "SET home:# v", LOCAL_MILLIS);
            String token = eu.text("SESSION");
            Calm.sleep(Duration.ofSeconds(10)); // for the followers to be filled
            latency("eventual read in us", us, "AT eventual GET home:#", LOCAL_MILLIS);
            latency("causal read in us, with the writer's token", us, "AFTER " + token + " GET home:#", LOCAL_MILLIS);
        }
        try (RespClient eu = cluster.client(EU)) {
            latency("write in eu, AT local_quorum", eu, "AT local_quorum SET loose:# v", LOCAL_MILLIS);
            latency("write in eu, survive=region", eu, "SET wide:# v", 110);
        }
    }

    /// Sends a request for one key after the other, whose number stands in for `#`.
    private void latency(String name, RespClient client, String line, int limitMillis) throws IOException {
        var millis = new double[KEYS];
        for (int i = 0; i < KEYS; i++) {
            long began = System.nanoTime();
            if (client.call(line.replace("#", Integer.toString(i)).split(" ", -1)) == null)
                throw new IOException(name + ": a key is missing");
            millis[i] = (System.nanoTime() - began) / 1e6;
        }
        Arrays.sort(millis);
        runner.add(
                String.format(Locale.ROOT, "%s: p50 (p99 %.0f)", name, millis[KEYS * 99 / 100]),
                millis[KEYS / 2],
                "ms",
                Aim.below(limitMillis));
    }

    // ---- The loss of a region ----

    /// Kills the nodes of `eu` while a client writes there. Then writes to all partitions through `us`.
    private void loss(LocalCluster cluster) throws IOException {
        List<String> acknowledged = new CopyOnWriteArrayList<>();
        Thread writer = Thread.ofPlatform().daemon().start(() -> writeUntilLost(cluster, acknowledged));
        Launch.await("writes in eu", () -> acknowledged.size() >= KEYS);
        long began = System.nanoTime();
        for (int node = EU; node < US; node++) cluster.node(node).crash();
        try (RespClient us = cluster.client(US)) {
            List<String[]> writes = IntStream.range(0, 4 * KEYS)
                    .mapToObj(i -> new String[] {"SET", "wide:after" + i, "v"})
                    .toList();
            Launch.await("writes in us", () -> countOf("OK", us, writes) == writes.size());
            double seconds = (System.nanoTime() - began) / 1e9;
            runner.add("eu is lost: writes to all partitions after", seconds, "s", Aim.atMost(5));
            Launch.await("the writer's end", () -> !writer.isAlive());
            int lost = acknowledged.size()
                    - countOf(
                            "v",
                            us,
                            acknowledged.stream()
                                    .map(key -> new String[] {"GET", key})
                                    .toList());
            runner.add(
                    "eu is lost: missing of " + acknowledged.size() + " acknowledged writes",
                    (double) lost,
                    "",
                    Aim.atMost(0));
        }
    }

    private void writeUntilLost(LocalCluster cluster, List<String> acknowledged) {
        try (RespClient eu = cluster.client(EU)) {
            for (int sent = 0; ; sent += PIPELINE) {
                List<String> keys = IntStream.range(sent, sent + PIPELINE)
                        .mapToObj(i -> "wide:before" + i)
                        .toList();
                eu.send(keys.stream().map(key -> new String[] {"SET", key, "v"}).toList());
                for (String key : keys) if ("OK".equals(eu.receive())) acknowledged.add(key);
            }
        } catch (IOException ended) {
            runner.progress("the writer in eu has ended: " + ended.getMessage());
        }
    }

    /// Number of the replies to a pipeline that are as wanted.
    private static int countOf(String wanted, RespClient client, List<String[]> requests) throws IOException {
        client.send(requests);
        int count = 0;
        for (int i = 0; i < requests.size(); i++) if (wanted.equals(client.receive())) count++;
        return count;
    }
}
