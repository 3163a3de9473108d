package io.quorate.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.ConstantRespServer;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("batch")
class LoadGeneratorTest {
    private static final KeySpace KEYS = KeySpace.of(1_000);
    private static final List<Request> GET = List.of(Request.get());
    private static final List<Request> HALF = List.of(Request.get(), Request.set(10));

    @Test
    void aFillWritesEveryKeyOnce() throws IOException {
        // 1,000 keys are not a multiple of 7 x 16, so the last pipelines are short.
        try (var server = ConstantRespServer.start(ConstantRespServer::likeAStore)) {
            LoadResult result = LoadGenerator.fill(server.address(), KEYS, Request.set(100), 7, 16, 1);

            assertThat(result.operations()).isEqualTo(1_000);
            assertThat(result.errors()).isEmpty();
            assertThat(server.requests().stream()
                            .map(request -> request.get(1))
                            .sorted()
                            .toList())
                    .isEqualTo(LongStream.range(0, 1_000)
                            .mapToObj("key:%012d"::formatted)
                            .toList());
            assertThat(server.requests())
                    .allSatisfy(request -> assertThat(request.get(2)).hasSize(100));
            assertThat(server.failures()).isEmpty();
        }
    }

    @Test
    void aFillOfFewerKeysThanConnectionsEnds() throws IOException {
        try (var server = ConstantRespServer.start(ConstantRespServer::likeAStore)) {
            LoadResult result = LoadGenerator.fill(server.address(), KeySpace.of(3), Request.set(1), 8, 4, 1);
            assertThat(result.operations()).isEqualTo(3);
        }
    }

    @Test
    void aFillByMsetWritesEveryKeyAndNoOther() throws IOException {
        try (var server = ConstantRespServer.start((_, _) -> "+OK\r\n")) {
            LoadResult result = LoadGenerator.fillByMset(server.address(), KeySpace.of(250), 10, 2);

            assertThat(result.operations()).isEqualTo(3);
            assertThat(server.requests().stream()
                            .flatMap(List::stream)
                            .filter(word -> word.startsWith("key:"))
                            .distinct()
                            .sorted()
                            .toList())
                    .isEqualTo(LongStream.range(0, 250)
                            .mapToObj("key:%012d"::formatted)
                            .toList());
        }
    }

    @Test
    void aRunCountsAndTimesReplies() throws IOException {
        try (var server = ConstantRespServer.start(ConstantRespServer::likeAStore)) {
            var window = new Window();
            LoadResult result = run(plan(server, GET, 8, 4), window);

            assertThat(window.events).containsExactly("opened", "closed");
            assertThat(result.operations())
                    .isPositive()
                    .isLessThanOrEqualTo(server.requests().size());
            assertThat(result.errors()).isEmpty();
            assertThat(result.absent()).isZero();
            assertThat(result.latency().p50Micros()).isPositive();
            assertThat(result.latency().p50Micros())
                    .isLessThanOrEqualTo(result.latency().p99Micros());
            assertThat(result.latency().p99Micros())
                    .isLessThanOrEqualTo(result.latency().maxMicros());
            assertThat(result.elapsed()).isGreaterThanOrEqualTo(Duration.ofMillis(250));
            assertThat(result.coreShare()).isPositive();
            assertThat(server.requests())
                    .allSatisfy(request -> assertThat(request.get(1)).matches("key:000000000\\d{3}"));
            assertThat(server.failures()).isEmpty();
        }
    }

    @Test
    void aMixedRunSendsBothAndExpectsTheRightReplyToEach() throws IOException {
        try (var server = ConstantRespServer.start(ConstantRespServer::likeAStore)) {
            LoadResult result = run(plan(server, HALF, 3, 16), LoadGenerator.WindowListener.NONE);

            assertThat(result.errors()).isEmpty();
            assertThat(server.requests().stream().map(List::getFirst).distinct().sorted())
                    .containsExactly("GET", "SET");
        }
    }

    @Test
    void eachServerIsAskedForItsOwnKeysOnly() throws IOException {
        try (var even = ConstantRespServer.start(ConstantRespServer::likeAStore);
                var odd = ConstantRespServer.start(ConstantRespServer::likeAStore)) {
            var plan = new LoadPlan(
                    List.of(
                            new Share(even.address(), 500, place -> 2 * place),
                            new Share(odd.address(), 500, place -> 2 * place + 1)),
                    KEYS,
                    GET,
                    4,
                    2,
                    1);
            assertThat(LoadGenerator.run(plan, Duration.ZERO, Duration.ofMillis(100), LoadGenerator.WindowListener.NONE)
                            .operations())
                    .isPositive();

            assertThat(even.requests())
                    .isNotEmpty()
                    .allMatch(request -> request.get(1).matches(".*[02468]"));
            assertThat(odd.requests())
                    .isNotEmpty()
                    .allMatch(request -> request.get(1).matches(".*[13579]"));
        }
    }

    @Test
    void aWriteThatWaitsForAReplicaIsOneOperation() throws IOException {
        try (var server = ConstantRespServer.start((request, number) ->
                request.getFirst().equals("WAIT") ? ":1\r\n" : ConstantRespServer.likeAStore(request, number))) {
            Request write = Request.set(10).andWaitForReplica();
            LoadResult result = LoadGenerator.fill(server.address(), KEYS, write, 4, 5, 1);

            assertThat(result.operations()).isEqualTo(1_000);
            assertThat(result.errors()).isEmpty();
            assertThat(server.requests()).hasSize(2_000);
        }
    }

    @Test
    void aWriteThatNoReplicaHasIsAnError() throws IOException {
        try (var server = ConstantRespServer.start((request, number) ->
                request.getFirst().equals("WAIT") ? ":0\r\n" : ConstantRespServer.likeAStore(request, number))) {
            Request write = Request.set(10).andWaitForReplica();
            LoadResult result = LoadGenerator.fill(server.address(), KEYS, write, 4, 5, 1);

            assertThat(result.operations()).isZero();
            assertThat(result.errors())
                    .containsOnly(Map.entry("WAIT: expected an integer above 0, got type ':'", 1_000L));
        }
    }

    @Test
    void errorRepliesAreCountedWithTheirText() throws IOException {
        try (var server = ConstantRespServer.start((request, number) ->
                number % 10 == 9 ? "-MISCONF disk full\r\n" : ConstantRespServer.likeAStore(request, number))) {
            LoadResult result = LoadGenerator.fill(server.address(), KEYS, Request.set(10), 4, 5, 1);

            assertThat(result.errors()).containsOnlyKeys("SET: -MISCONF disk full");
            assertThat(result.errorCount()).isPositive();
            assertThat(result.operations() + result.errorCount()).isEqualTo(1_000);
            assertThat(result.summary()).contains("ERRORS {SET: -MISCONF disk full=");
        }
    }

    @Test
    void anErrorInTheWarmUpIsNotForgotten() throws IOException {
        try (var server = ConstantRespServer.start(
                (request, number) -> number == 0 ? "-LOADING\r\n" : ConstantRespServer.likeAStore(request, number))) {
            LoadResult result = run(plan(server, GET, 2, 1), LoadGenerator.WindowListener.NONE);

            assertThat(result.errors()).containsExactlyEntriesOf(new TreeMap<>(Map.of("GET: -LOADING", 2L)));
        }
    }

    @Test
    void aReplyOfAnotherTypeIsAnError() throws IOException {
        try (var server = ConstantRespServer.start((request, number) -> ":1\r\n")) {
            LoadResult result = LoadGenerator.fill(server.address(), KEYS, Request.set(10), 4, 5, 1);

            assertThat(result.operations()).isZero();
            assertThat(result.errors()).containsOnlyKeys("SET: expected a simple string, got type ':'");
            assertThat(result.errorCount()).isEqualTo(1_000);
        }
    }

    @Test
    void errorsThatAllDifferAreBounded() throws IOException {
        try (var server = ConstantRespServer.start((request, number) -> "-ERR at " + request.get(1) + "\r\n")) {
            LoadResult result = LoadGenerator.fill(server.address(), KEYS, Request.set(10), 4, 5, 1);

            assertThat(result.errors()).hasSizeLessThan(20).containsKey("other errors");
            assertThat(result.errorCount()).isEqualTo(1_000);
        }
    }

    @Test
    void aNilIsAbsentAndNoError() throws IOException {
        try (var server = ConstantRespServer.start((request, number) -> "$-1\r\n")) {
            LoadResult result = run(plan(server, GET, 2, 2), LoadGenerator.WindowListener.NONE);

            assertThat(result.errors()).isEmpty();
            assertThat(result.absent()).isPositive().isGreaterThanOrEqualTo(result.operations());
        }
    }

    @Test
    void requestsLargerThanTheSocketsBuffersArriveWhole() throws IOException {
        try (var server = ConstantRespServer.start(ConstantRespServer::likeAStore)) {
            LoadResult result = LoadGenerator.fill(server.address(), KeySpace.of(8), Request.set(4 << 20), 2, 2, 1);

            assertThat(result.operations()).isEqualTo(8);
            assertThat(server.requests())
                    .allSatisfy(request -> assertThat(request.get(2)).hasSize(4 << 20));
        }
    }

    @Test
    void aServerThatClosesTheConnectionEndsTheRun() throws IOException {
        try (var server = ConstantRespServer.start(
                (request, number) -> number == 50 ? "" : ConstantRespServer.likeAStore(request, number))) {
            assertThatThrownBy(() -> LoadGenerator.fill(server.address(), KEYS, Request.set(10), 2, 1, 1))
                    .isInstanceOf(EOFException.class)
                    .hasMessage("the server closed the connection");
        }
    }

    @Test
    void aServerThatDoesNotSpeakRespEndsTheRun() throws IOException {
        try (var server = ConstantRespServer.start((request, number) -> "HTTP/1.1 400 Bad Request\r\n\r\n")) {
            assertThatThrownBy(() -> LoadGenerator.fill(server.address(), KEYS, Request.set(10), 2, 1, 1))
                    .isInstanceOf(ProtocolException.class)
                    .hasMessageContaining("unknown reply type 'H'");
        }
    }

    @Test
    void anUnexpectedReplyEndsTheRun() throws IOException {
        try (var server = ConstantRespServer.start((request, number) -> "+OK\r\n+OK\r\n")) {
            assertThatThrownBy(() -> LoadGenerator.fill(server.address(), KEYS, Request.set(10), 1, 1, 1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a reply without a request");
        }
    }

    @Test
    void nobodyListening() throws IOException {
        InetSocketAddress free;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
        }
        assertThatThrownBy(() -> LoadGenerator.fill(free, KEYS, Request.set(10), 1, 1, 1))
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void plansThatCannotBeRunAreRefused() {
        var nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        Duration second = Duration.ofSeconds(1);
        var plan = new LoadPlan(List.of(Share.all(nowhere, KEYS)), KEYS, GET, 1, 1, 1);
        assertThatThrownBy(() -> new LoadPlan(List.of(Share.all(nowhere, KEYS)), KEYS, GET, 0, 1, 1))
                .hasMessage("connections: 0 (must be from 1 to 10000)");
        assertThatThrownBy(() -> new LoadPlan(List.of(Share.all(nowhere, KEYS)), KEYS, GET, 1, 1_025, 1))
                .hasMessage("pipeline: 1025 (must be from 1 to 1024)");
        assertThatThrownBy(() -> LoadGenerator.run(plan, second, Duration.ZERO, new Window()))
                .hasMessageContaining("window");
        assertThatThrownBy(() -> LoadGenerator.run(plan, second.negated(), second, new Window()))
                .hasMessageContaining("warm-up");
    }

    private static LoadPlan plan(ConstantRespServer server, List<Request> requests, int connections, int pipeline) {
        return new LoadPlan(List.of(Share.all(server.address(), KEYS)), KEYS, requests, connections, pipeline, 1);
    }

    private static LoadResult run(LoadPlan plan, LoadGenerator.WindowListener listener) throws IOException {
        return LoadGenerator.run(plan, Duration.ofMillis(20), Duration.ofMillis(250), listener);
    }

    private static final class Window implements LoadGenerator.WindowListener {
        final List<String> events = new ArrayList<>();

        @Override
        public void opened() {
            events.add("opened");
        }

        @Override
        public void closed() {
            events.add("closed");
        }
    }
}
