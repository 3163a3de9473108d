package io.quorate.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/// Sends given numbers of requests on connections that stay open, and times them until the last reply. Unlike a window
/// of fixed length, a batch can be so small that a slow command leaves no backlog, or that its data do not run out.
public final class Batches implements AutoCloseable {
    private final ClosedLoop loop;

    /// @param servers the connections are assigned to them in turn
    /// @param requests 1 to 256; each batch begins with the first one, and takes them in turn
    public Batches(List<InetSocketAddress> servers, List<Request> requests, int connections, int pipeline)
            throws IOException {
        KeySpace keys = KeySpace.of(KeySpace.COUNT_MAX);
        List<Share> shares =
                servers.stream().map(server -> Share.all(server, keys)).toList();
        loop = new ClosedLoop(new LoadPlan(shares, keys, requests, connections, pipeline, 1));
    }

    /// Sends a batch, and returns the time until its last reply.
    ///
    /// @param firstKey number of the key of the first request
    /// @throws IOException if a connection fails or stalls
    public Duration run(long firstKey, long count) throws IOException {
        long began = System.nanoTime();
        loop.runInOrder(firstKey, count);
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /// As [LoadResult#errors], of all batches so far. A nil is an error, too.
    public SortedMap<String, Long> errors() {
        SortedMap<String, Long> errors = loop.tally().errors();
        if (loop.tally().absent() > 0)
            errors.put("requests that found nothing", loop.tally().absent());
        return errors;
    }

    @Override
    public void close() throws IOException {
        loop.close();
    }
}
