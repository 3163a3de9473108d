package io.quorate.cli;

import io.quorate.cli.status.AdminPort;
import io.quorate.cli.status.ClusterReport;
import io.quorate.server.Node;
import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.Sources;
import io.quorate.server.log.LogLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `quorate train`: the run from which the tarball's start-up cache gets its classes and method profiles.
///
/// All nodes run in this process, so that one profile covers a leader, its followers and a single node. Code that is
/// compiled for one role would be discarded in another. The class path is that of a node, without the tools.
@Command(name = "train", hidden = true)
final class TrainCommand implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int CALLERS = 6;
    /// Enough for the methods that run once for each sync to become hot.
    private static final int ROUNDS = 2_500;
    private static final int PIPELINE_MAX = 16;
    private static final int KEYS = 50_000;
    private static final int ANSWER_MILLIS = 120_000;
    private static final String VALUE = "v".repeat(100);

    /// The requests of caches and queues, beside `SET`. `#` stands for the number of a key.
    private static final List<String> OTHERS = List.of(
            "GET key:#;GET session:#",
            "SET session:# v EX 60;GET session:#",
            "MULTI;INCR count:#;EXPIRE count:# 60;EXEC",
            "HSET post:# text v;HGETALL post:#;DEL post:#",
            "ZADD timeline # post:#;ZREM timeline post:#",
            "SADD queues jobs;LPUSH jobs #;BRPOP jobs 1",
            "MSET a:# v b:# v;MGET a:# key:#",
            "EVAL return(redis.call('INCR',KEYS[1])) 1 count:#",
            "XADD events MAXLEN 100 * job #;PUBLISH done #");

    @Parameters(paramLabel = "DIR", description = "An empty folder.")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException, StartException, InterruptedException, ExecutionException {
        for (String command : List.of("start", "dev")) Main.commandLine(command).parseArgs(command, "--port", "1");
        LogLines.install("training");
        trainSingleNode();
        trainCluster();
        return 0;
    }

    private void trainSingleNode() throws StartException, InterruptedException, ExecutionException {
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("port=0", "admin-port=-1", "data=" + folder.resolve("single")))
            configuration = Sources.set(configuration, setting);
        Node node = Node.start(configuration);
        try {
            load(_ -> node.port(), ROUNDS / 10);
        } finally {
            node.stop();
            node.awaitEnd();
        }
    }

    private void trainCluster() throws IOException, StartException, InterruptedException, ExecutionException {
        var admin = new AdminPort("127.0.0.1", FreePorts.next());
        try (var cluster = QuorateCluster.start(
                NODES,
                folder.resolve("cluster"),
                node -> node == 0 ? List.of("admin-port=" + admin.port()) : List.of())) {
            admin.whyNotServing();
            ClusterReport.ask(admin);
            load(caller -> cluster.port(caller % NODES), ROUNDS);
        }
    }

    private static void load(IntUnaryOperator portOfCaller, int rounds)
            throws InterruptedException, ExecutionException {
        try (var threads = Executors.newFixedThreadPool(CALLERS)) {
            List<Callable<Integer>> callers = IntStream.range(0, CALLERS)
                    .<Callable<Integer>>mapToObj(
                            caller -> () -> send(portOfCaller.applyAsInt(caller), new Random(caller), rounds))
                    .toList();
            for (var caller : threads.invokeAll(callers)) caller.get();
        }
    }

    /// Sends pipelines, and returns the number of requests. A refusal, as on a busy machine, does no harm.
    private static int send(int port, Random random, int rounds) throws IOException {
        int sent = 0;
        try (var client = new RespClient(port, ANSWER_MILLIS)) {
            client.ask("HELLO", "2");
            client.ask("INFO");
            for (int round = 0; round < rounds; round++) {
                List<String[]> requests = pipeline(random);
                client.send(requests);
                for (var _ : requests) client.receive();
                sent += requests.size();
            }
        }
        return sent;
    }

    private static List<String[]> pipeline(Random random) {
        if (random.nextBoolean())
            return random.ints(1L + random.nextInt(PIPELINE_MAX), 0, KEYS)
                    .mapToObj(key -> new String[] {"SET", "key:" + key, VALUE})
                    .toList();
        String lines = OTHERS.get(random.nextInt(OTHERS.size())).replace("#", Integer.toString(random.nextInt(KEYS)));
        return Stream.of(lines.split(";", -1)).map(line -> line.split(" ", -1)).toList();
    }
}
