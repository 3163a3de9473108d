package io.quorate.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Workloads and sessions against a server that gives prepared replies.
class WorkloadsTest {
    private static final int STATES_MAX = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<Socket> accepted = new ArrayList<>();
    private long now;

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : accepted) socket.close();
    }

    @Test
    void readingGoesOnAtTheKeyThatWasRefused() throws IOException {
        Workload entries = after(new Entries("e", 0), "+OK", "+OK", "+OK");

        assertThat(check(entries, "+0,-TRYAGAIN no leader,+2", "+1,+2")).isEqualTo(Finding.Verdict.HOLDS);
        assertThat(lastRequests()).isEqualTo("GET e1 GET e2");
    }

    @Test
    void aLossThatAnEarlierAttemptHasSeenIsReported() throws IOException {
        Workload entries = after(new Entries("e", 0), "+OK", "+OK");

        assertThat(check(entries, "$-1", "+1")).isEqualTo(Finding.Verdict.VIOLATED);
        assertThat(lastRequests()).isEqualTo("GET e1");
    }

    @Test
    void aRefusedWriteMustBeMissingAndAnUncertainOneMayBeThere() throws IOException {
        assertThat(check(after(new Entries("e", 0), "-TRYAGAIN no leader"), "+0"))
                .isEqualTo(Finding.Verdict.VIOLATED);
        assertThat(check(after(new Entries("e", 0), "-UNCERTAIN no reply"), "+0"))
                .isEqualTo(Finding.Verdict.HOLDS);
    }

    @ParameterizedTest
    @CsvSource({
        ":2, +2, HOLDS",
        ":2, +1, VIOLATED",
        ":2, +3, VIOLATED",
        ":1, +2, VIOLATED",
        "-UNCERTAIN no reply, +1, HOLDS",
        "-UNCERTAIN no reply, +2, HOLDS",
        "-TRYAGAIN no leader, +2, VIOLATED"
    })
    void aCounterHasEachAdditionOnce(String second, String read, Finding.Verdict verdict) throws IOException {
        assertThat(check(after(new Counters("c", STATES_MAX), ":1", second), read))
                .isEqualTo(verdict);
    }

    @Test
    void aReplyOfTheWrongKindIsUnexplained() {
        assertThatThrownBy(() -> after(new Entries("e", 0), ":1"))
                .isInstanceOf(UnexplainedException.class)
                .hasMessage("SET e0 0 is answered by 1");
        assertThatThrownBy(() -> after(new Counters("c", STATES_MAX), "+OK")).isInstanceOf(UnexplainedException.class);
        assertThatThrownBy(() -> check(new Registers("r", STATES_MAX), ":1")).isInstanceOf(UnexplainedException.class);
    }

    @Test
    void anErrorThatNoFaultExplainsEndsThePatienceEvenBehindARefusal() {
        try (Session session = session(PATIENCE, "-TRYAGAIN no leader,-ERR broken")) {
            assertThatThrownBy(() -> session.askAll(pipeline("GET a", "GET b")))
                    .isInstanceOf(UnexplainedException.class)
                    .hasMessage("GET b is answered by ERR broken");
        }
    }

    @Test
    void aRefusalExplainsTheLaterErrorsOfItsTransaction() throws IOException {
        try (Session session = session(Duration.ZERO, "-LOADING wait,-LOADING wait,-ERR EXEC without MULTI")) {
            assertThat(session.attempt(_ -> session.askAll(pipeline("MULTI", "INCR c", "EXEC"))))
                    .isEqualTo(Session.Outcome.UNKNOWN);
        }
    }

    @Test
    void patienceEndsWithTheRequestThatMakesNoProgress() {
        try (Session session = session(Duration.ofNanos(1), "-TRYAGAIN no leader", "-TRYAGAIN no leader")) {
            assertThatThrownBy(() -> session.get("a")).hasMessage("GET a has failed for 0 s: TRYAGAIN no leader");
        }
    }

    private static List<String[]> pipeline(String... lines) {
        return Stream.of(lines).map(line -> line.split(" ", -1)).toList();
    }

    /// Runs one step for each reply.
    private Workload after(Workload workload, String... replies) throws IOException {
        for (String reply : replies) {
            try (Session session = session(Duration.ZERO, reply)) {
                session.attempt(workload::step);
            }
        }
        return workload;
    }

    private Finding.Verdict check(Workload workload, String... connections) throws IOException {
        try (Session session = session(PATIENCE, connections)) {
            return workload.check(session).verdict();
        }
    }

    /// A session with a server whose errors with the code `ERR` have no explanation.
    ///
    /// @param connections the replies on each connection, with commas between them. The server then disconnects
    private Session session(Duration patience, String... connections) {
        var server = new Endpoints() {
            @Override
            public RespClient connect(int turn) throws IOException {
                try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                    var client = new RespClient(listener.getLocalPort());
                    accepted.add(listener.accept());
                    String replies = connections[turn].replace(",", "\r\n") + "\r\n";
                    accepted.getLast().getOutputStream().write(replies.getBytes(StandardCharsets.UTF_8));
                    accepted.getLast().shutdownOutput();
                    return client;
                }
            }

            @Override
            public void refused(String[] request, String error) throws UnexplainedException {
                if (error.startsWith("ERR ")) throw new UnexplainedException(request, error);
            }
        };
        return new Session(server, 0, () -> ++now, patience);
    }

    /// The words that the server has received on the last connection.
    private String lastRequests() throws IOException {
        return new String(accepted.getLast().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("*") && !line.startsWith("$"))
                .collect(Collectors.joining(" "));
    }
}
