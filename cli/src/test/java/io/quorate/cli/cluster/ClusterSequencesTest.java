package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RandomSequence;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the random sequences, which a single node answers like Redis, on a cluster of three whose leaders are killed
/// in between.
///
/// Half the sequences have no hash tags, so their keys lie in several partitions. The others have their keys in one
/// slot. In some sequences the leader of the first key is killed while a command is in
/// progress. If the client gets no reply, or `-UNCERTAIN`, the keys' values at the next leader are compared with
/// those in Redis before and after the command, and must equal one of them: if the command was applied, the sequence
/// continues after it, otherwise the command is sent again. Only commands that were refused as not applied
/// (`-TRYAGAIN`, `-CLUSTERDOWN`) are sent again without a comparison. In the end all keys must have the same values
/// as in Redis.
@Tag("faults")
class ClusterSequencesTest {
    private static final int NODES = 3;
    private static final int LENGTH = 50;
    /// Each kill takes some seconds, until the node is back.
    private static final int KILLS = 3;

    private static final int SEQUENCES_BETWEEN_KILLS = 60;
    /// Delay between a command and the death of its leader, so that the command has made different progress by then.
    private static final int ROUND_TRIPS_MAX = 5;

    @Test
    void sequencesAreAnsweredAsRedisAnswersThemThoughLeadersDie(@TempDir Path folder) throws Exception {
        long seed = ComparisonSeed.FIRST;
        var random = new SplittableRandom(seed);
        Map<SequenceRun.Fate, Integer> fates = new EnumMap<>(SequenceRun.Fate.class);
        try (var redis = RedisServer.start(folder);
                var cluster = ClusterProcesses.start(NODES, folder)) {
            int number = 0;
            for (int kill = 0; kill < KILLS || fates.isEmpty(); kill++) {
                for (int i = 0; i < SEQUENCES_BETWEEN_KILLS; i++) {
                    run(cluster, redis, prefix(number++, i), random).undisturbed();
                }
                String tag = prefix(number++, kill);
                int leader = leaderOf(tag + "a", cluster);
                try (var delay = new RespConnection(cluster.port(leader))) {
                    int roundTrips = random.nextInt(ROUND_TRIPS_MAX);
                    SequenceRun run = run(cluster, redis, tag, random);
                    Optional<SequenceRun.Fate> fate = run.withLeaderKilledAt(random.nextInt(run.length() / 2), () -> {
                        for (int i = 0; i < roundTrips; i++) delay.run("PING");
                        cluster.kill(leader);
                    });
                    fate.ifPresent(known -> fates.merge(known, 1, Integer::sum));
                }
                cluster.launch(leader);
                cluster.awaitReady(leader);
            }
        } catch (AssertionError wrong) {
            throw new AssertionError("seed " + seed + ", " + fates, wrong);
        }
    }

    private static String prefix(int number, int turn) {
        return turn % 2 == 0 ? number + "-" : "{" + number + "}";
    }

    private static SequenceRun run(ClusterProcesses cluster, RedisServer redis, String tag, SplittableRandom random) {
        List<byte[][]> commands = new RandomSequence(random.nextLong(), redis.version()).next(LENGTH);
        return new SequenceRun(cluster, redis, tag, commands, random.nextInt(NODES));
    }

    /// The direct port of any node names the leader.
    private static int leaderOf(String tag, ClusterProcesses cluster) throws IOException {
        try (var direct = new RespConnection(cluster.directPort(0))) {
            while (true) {
                Reply reply = direct.run("EXISTS", tag);
                if (reply instanceof Reply.Int) return 0;
                assertThat(reply).isInstanceOf(Reply.Error.class);
                String text = ((Reply.Error) reply).text();
                for (int node = 0; node < NODES; node++) {
                    if (text.startsWith("MOVED") && text.endsWith(":" + cluster.directPort(node))) return node;
                }
            }
        }
    }
}
