package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.ClusterWorkload;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A client that goes on with the next node when its own fails it. Not thread-safe.
final class AnyNode implements AutoCloseable {
    /// Stands for the reply to a request whose connection broke, or that got no answer in time.
    static final RespClient.Refused NO_REPLY = new RespClient.Refused("UNCERTAIN no reply");

    /// A cluster with one fault at a time that refuses a request for so long hangs.
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final int ANSWER_MILLIS = 15_000;
    private static final long AGAIN_NANOS = 100_000_000;

    private final ClusterProcesses cluster;
    private int turn;
    private @Nullable RespClient client;

    /// @param first the node to begin with
    AnyNode(ClusterProcesses cluster, int first) {
        this.cluster = cluster;
        turn = first;
    }

    /// Sends a pipeline once.
    List<@Nullable Object> attempt(List<String[]> requests) {
        List<@Nullable Object> replies = new ArrayList<>();
        try {
            if (client == null) client = new RespClient(cluster.address(turn++ % cluster.size()), ANSWER_MILLIS);
            client.send(requests);
            while (replies.size() < requests.size()) replies.add(client.receive());
        } catch (IOException broken) {
            while (replies.size() < requests.size()) replies.add(NO_REPLY);
        }
        if (replies.stream().anyMatch(AnyNode::isPassing)) {
            close();
            LockSupport.parkNanos(AGAIN_NANOS);
        }
        return replies;
    }

    /// True for an error that a fault explains.
    static boolean isPassing(@Nullable Object reply) {
        return isUncertain(reply) || reply instanceof RespClient.Refused(String why) && ClusterWorkload.isRefusal(why);
    }

    static boolean isUncertain(@Nullable Object reply) {
        return reply instanceof RespClient.Refused(String why) && why.startsWith("UNCERTAIN ");
    }

    /// Repeats a pipeline until all its requests are carried out, so they must be safe to repeat.
    ///
    /// @throws IOException at an error that no fault explains, or if that takes too long
    List<@Nullable Object> insist(List<String[]> requests) throws IOException {
        long began = System.nanoTime();
        while (true) {
            List<@Nullable Object> replies = attempt(requests);
            boolean isLate = System.nanoTime() - began > PATIENCE.toNanos();
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i) instanceof RespClient.Refused(String why) && (isLate || !isPassing(replies.get(i))))
                    throw new IOException(shortly(requests.get(i)) + " is answered by " + why);
            }
            if (replies.stream().noneMatch(AnyNode::isPassing)) return replies;
        }
    }

    /// As above, for one request with blanks between its words.
    @Nullable
    Object insist(String line) throws IOException {
        return insist(List.<String[]>of(line.split(" ", -1))).getFirst();
    }

    static String shortly(String[] request) {
        String line = String.join(" ", request);
        return line.substring(0, Math.min(80, line.length()));
    }

    @Override
    public void close() {
        try {
            if (client != null) client.close();
        } catch (IOException broken) {
            // The connection is of no more use either way.
        }
        client = null;
    }
}
