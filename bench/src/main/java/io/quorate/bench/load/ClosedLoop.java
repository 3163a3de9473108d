package io.quorate.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connections that each keep one pipeline of requests in flight, and count the replies.
///
/// Owned by the thread that creates and drives it; does not allocate while it runs.
final class ClosedLoop implements AutoCloseable {
    /// Time without any reply after which the server is considered dead.
    static final Duration STALL = Duration.ofSeconds(30);

    /// Large enough for the replies to a pipeline of any connection, so that one read suffices.
    private static final int IN_BYTES = 256 << 10;

    /// Longest delay in noticing the end of a phase when no reply arrives.
    private static final int SELECT_MILLIS = 10;

    private final Request[] requests;
    private final RequestTemplate[] templates;
    private final SplittableRandom random;
    private final Selector selector;
    private final List<Lane> lanes = new ArrayList<>();
    private final Tally tally = new Tally();
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final Consumer<SelectionKey> onReady = this::onReady;
    /// Number of requests that may still be sent; at 0 the connections become idle.
    private long budget;
    /// Number of requests on all connections that were sent and not yet answered.
    private long inFlight;

    private long lastReplyNanos;

    /// False while requests and keys are drawn at random.
    private boolean isInOrder;

    /// For requests in order: the index of the first key in its share, and the number of requests sent since.
    private long firstKey;

    private long sentCount;

    /// A connection and its requests in flight.
    private static final class Lane {
        final RespConnection connection;
        final Share share;
        /// Kinds of the requests in the last pipeline, in order. Invariant: 0 <= answered <= sent <= kinds.length.
        final byte[] kinds;

        int sent;
        int answered;
        long sentAtNanos;
        /// The second part of a request whose first part is answered; null between two requests.
        @Nullable
        Request rest;

        Lane(RespConnection connection, Share share, int pipeline) {
            this.connection = connection;
            this.share = share;
            this.kinds = new byte[pipeline];
            connection.attach(this);
        }
    }

    /// Opens all connections.
    ClosedLoop(LoadPlan plan) throws IOException {
        this.requests = plan.requests().toArray(Request[]::new);
        this.random = new SplittableRandom(plan.seed());
        this.templates = new RequestTemplate[requests.length];
        int longest = 0;
        for (int i = 0; i < requests.length; i++) {
            templates[i] = new RequestTemplate(requests[i], plan.keys(), random.nextLong());
            longest = Math.max(longest, templates[i].bytes());
        }
        this.selector = Selector.open();
        try {
            int outBytes = Math.multiplyExact(longest, plan.pipeline());
            for (int i = 0; i < plan.connections(); i++) {
                Share share = plan.shares().get(i % plan.shares().size());
                lanes.add(new Lane(
                        RespConnection.open(share.server(), share.access(), selector, outBytes),
                        share,
                        plan.pipeline()));
            }
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    Tally tally() {
        return tally;
    }

    /// Allows this many more requests, and sends the first of them on every connection. All connections must be idle.
    /// All kinds of request are equally likely, and so are all keys of a connection's share.
    void start(long requestCount) throws IOException {
        budget = requestCount;
        lastReplyNanos = System.nanoTime();
        for (Lane lane : lanes) send(lane, System.nanoTime());
    }

    /// Sends the kinds of request in turn, with keys that count up, and waits for all replies.
    void runInOrder(long first, long requestCount) throws IOException {
        isInOrder = true;
        firstKey = first;
        sentCount = 0;
        start(requestCount);
        runOut();
        isInOrder = false;
    }

    /// Keeps the connections busy until a deadline, or until the requests run out.
    ///
    /// @param deadlineNanos a time of [System#nanoTime()]
    void runUntil(long deadlineNanos) throws IOException {
        while (inFlight > 0 && System.nanoTime() - deadlineNanos < 0) turn();
    }

    /// Keeps the connections busy until the requests run out and all are answered.
    void runOut() throws IOException {
        while (inFlight > 0) turn();
    }

    /// Stops sending requests.
    void stop() {
        budget = 0;
    }

    private void turn() throws IOException {
        try {
            if (selector.select(onReady, SELECT_MILLIS) > 0) return;
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
        if (System.nanoTime() - lastReplyNanos > STALL.toNanos()) {
            throw new SocketTimeoutException(
                    "no reply for " + STALL.toSeconds() + " s with " + inFlight + " requests in flight");
        }
    }

    private void onReady(SelectionKey key) {
        var lane = (Lane) key.attachment();
        try {
            if (key.isWritable()) lane.connection.flush();
            if (key.isReadable()) receive(lane);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void receive(Lane lane) throws IOException {
        lane.connection.read(in);
        ReplySkipper replies = lane.connection.replies();
        int answeredBefore = lane.answered;
        int good = 0;
        while (replies.next(in)) {
            if (lane.answered == lane.sent) throw new IOException("a reply without a request");
            Request rest = lane.rest;
            Request asked = rest != null ? rest : requests[lane.kinds[lane.answered] & 0xff];
            boolean isGood = tally.count(asked, replies);
            lane.rest = asked.then().orElse(null);
            if (lane.rest != null) continue;
            if (isGood) good++;
            lane.answered++;
        }
        if (lane.answered == answeredBefore) return;
        inFlight -= lane.answered - answeredBefore;
        // A single clock reading covers all replies of this read: the end of these requests and the start of the next
        // ones.
        long now = System.nanoTime();
        lastReplyNanos = now;
        if (good > 0) tally.latency(now - lane.sentAtNanos, good);
        if (lane.answered == lane.sent) send(lane, now);
    }

    private void send(Lane lane, long now) throws IOException {
        int count = (int) Math.min(budget, lane.kinds.length);
        lane.answered = 0;
        lane.sent = count;
        if (count == 0) return;
        budget -= count;
        inFlight += count;
        lane.sentAtNanos = now;
        ByteBuffer out = lane.connection.out();
        for (int i = 0; i < count; i++) {
            int kind = isInOrder ? (int) (sentCount % requests.length) : random.nextInt(requests.length);
            long key = isInOrder ? firstKey + sentCount++ : random.nextLong(lane.share.count());
            lane.kinds[i] = (byte) kind;
            templates[kind].encode(out, lane.share.keys().applyAsLong(key), random);
        }
        lane.connection.flush();
    }

    @Override
    public void close() throws IOException {
        for (Lane lane : lanes) lane.connection.close();
        selector.close();
    }
}
