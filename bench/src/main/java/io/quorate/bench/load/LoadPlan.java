package io.quorate.bench.load;

import java.util.List;

/// A load: its servers, requests and connections.
///
/// @param shares the RESP servers, each with its keys; connections are assigned to them in turn
/// @param keys format of all keys; each server's keys are drawn uniformly from its share
/// @param requests the kinds of request, 1 to 256; each is encoded once, and gets its key and value when it is sent
/// @param connections 1 to 10,000
/// @param pipeline requests that each connection has in flight, 1 to 1,024; they are sent together, and the next ones
///     when the last is answered
/// @param seed seed for keys, values and the order of the requests
public record LoadPlan(
        List<Share> shares, KeySpace keys, List<Request> requests, int connections, int pipeline, long seed) {

    /// More connections need more local ports than a system provides by default.
    static final int CONNECTIONS_MAX = 10_000;
    /// Longer pipelines would measure the generator's buffers instead of the server.
    static final int PIPELINE_MAX = 1_024;
    /// The generator stores the kind of each request in flight in one byte.
    static final int REQUESTS_MAX = 256;

    public LoadPlan {
        shares = List.copyOf(shares);
        requests = List.copyOf(requests);
        if (shares.isEmpty()) throw new IllegalArgumentException("no server to load");
        bound("connections", connections, CONNECTIONS_MAX);
        bound("pipeline", pipeline, PIPELINE_MAX);
        bound("kinds of request", requests.size(), REQUESTS_MAX);
    }

    /// The same load with other draws.
    public LoadPlan withSeed(long other) {
        return new LoadPlan(shares, keys, requests, connections, pipeline, other);
    }

    private static void bound(String what, int number, int max) {
        if (number < 1 || number > max) {
            throw new IllegalArgumentException(what + ": " + number + " (must be from 1 to " + max + ")");
        }
    }
}
