package io.quorate.server.guard;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node against clients that take too much. Times are only ever checked from below, so a slow machine passes.
class AbuseTest {
    private final RunningNode node;
    private final List<Wire> wires = new ArrayList<>();
    private final Wire operator;

    AbuseTest(@TempDir Path folder) throws StartException, IOException {
        node = RunningNode.start(folder, "requirepass=right");
        operator = connect(9);
        ok("AUTH right");
        ok("ACL SETUSER app on >right ~* +@all");
    }

    @AfterEach
    void stop() throws IOException {
        for (Wire wire : wires) wire.close();
        node.close();
    }

    private Wire connect(int from) throws IOException {
        wires.add(new Wire(node.port(), from));
        return wires.getLast();
    }

    private Wire app() throws IOException {
        Wire wire = connect(1);
        assertThat(wire.ask("AUTH app right")).isEqualTo("+OK");
        return wire;
    }

    private void ok(String request) throws IOException {
        assertThat(operator.ask(request)).isEqualTo("+OK");
    }

    private void awaitFigure(String figure, long value) throws IOException {
        await().until(() -> operator.figure(figure) == value);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    @Test
    void anAddressHasOnlySoManyConnections() throws IOException {
        ok("CONFIG SET limits.address-connections 1");
        Wire first = app();

        assertThat(connect(1).rest())
                .containsExactly("-ERR max number of clients reached for this address: see limits.address-connections");
        assertThat(connect(2).ask("AUTH right")).isEqualTo("+OK");
        assertThat(operator.figure("limited_address_connections")).isOne();
        first.close();
        awaitFigure("connected_clients", 2);
        app();
    }

    @Test
    void aUserHasOnlySoManyConnections() throws IOException {
        ok("CONFIG SET limits.user-connections 1 limits.users 'default connections=0'");
        Wire first = app();
        Wire second = connect(2);

        assertThat(second.ask("AUTH app right")).endsWith("for this user: see limits.user-connections");
        assertThat(second.ask("PING")).startsWith("-NOAUTH");
        assertThat(first.ask("AUTH app right")).isEqualTo("+OK");
        assertThat(first.ask("AUTH right")).isEqualTo("+OK");
        assertThat(second.ask("AUTH app right")).isEqualTo("+OK");
    }

    @Test
    void requestsAboveTheRateWaitAndAllAreAnsweredInOrder() throws IOException {
        Wire client = app();
        long began = System.nanoTime();
        ok("CONFIG SET limits.users 'app requests=200'");
        client.send("INCR n\r\n".repeat(260));

        for (int i = 1; i <= 260; i++) assertThat(client.line()).isEqualTo(":" + i);
        assertThat(since(began)).isGreaterThanOrEqualTo(Duration.ofMillis(290));
    }

    @Test
    void bytesOfRequestsAndOfRepliesCount() throws IOException {
        Wire client = app();
        String value = "x".repeat(70_000);
        long began = System.nanoTime();
        ok("CONFIG SET limits.address-bytes 100000");
        client.send("*2\r\n$4\r\nECHO\r\n$70000\r\n" + value + "\r\nPING\r\n");

        assertThat(List.of(client.line(), client.line(), client.line())).containsExactly("$70000", value, "+PONG");
        assertThat(since(began)).isGreaterThanOrEqualTo(Duration.ofMillis(390));
    }

    @Test
    void aSlowedClientKeepsNobodyElseWaiting() throws IOException {
        Wire client = app();
        ok("CONFIG SET limits.users 'app bytes=1'");
        client.send("ECHO " + "x".repeat(1_000) + "\r\nSET late 1\r\n");
        awaitFigure("limited_rate", 1);

        assertThat(operator.ask("EXISTS late")).isEqualTo(":0");
        ok("CONFIG SET limits.users ''");
        assertThat(List.of(client.line(), client.line(), client.line())).endsWith("+OK");
    }

    /// The fourth guess waits 100 ms, the fifth 200 ms, the sixth 400 ms.
    @Test
    void neitherPipelinesNorMoreConnectionsAvoidTheDelay() throws IOException {
        long began = System.nanoTime();
        List<Wire> guessers = List.of(connect(1), connect(1), connect(1));
        for (Wire guesser : guessers) guesser.send("AUTH app a\r\nHELLO 2 SETNAME n AUTH app b\r\n");

        for (Wire guesser : guessers) {
            assertThat(List.of(guesser.line(), guesser.line())).allMatch(line -> line.startsWith("-WRONGPASS"));
        }
        assertThat(since(began)).isGreaterThanOrEqualTo(Duration.ofMillis(700));
        assertThat(connect(2).ask("AUTH app right")).isEqualTo("+OK");
        assertThat(operator.figure("failed_logins")).isEqualTo(6);
    }

    @Test
    void theRightPasswordWaitsTooAndThenLogsIn() throws IOException {
        Wire client = connect(1);
        long began = System.nanoTime();
        client.send("AUTH a\r\nAUTH b\r\nAUTH c\r\nAUTH right\r\nQUIT\r\n");

        assertThat(client.rest()).hasSize(5).endsWith("+OK", "+OK");
        assertThat(since(began)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }

    /// A user with 100 failures has the longest wait at each address that has failed.
    @Test
    void aLoginThatWouldWaitLongIsRefusedUnchecked() throws IOException {
        ok("CONFIG SET limits.login-delay 30s");
        for (int from = 10; from < 130; from++) {
            assertThat(connect(from).ask("AUTH app guess")).startsWith("-WRONGPASS");
        }

        assertThat(connect(129).ask("AUTH app right")).startsWith("-TRYAGAIN too many failed logins");
        assertThat(operator.figure("failed_logins")).isEqualTo(120);
        app();
    }

    @Test
    void helloDoesNotQuoteAWordBehindAPassword() throws IOException {
        assertThat(connect(1).ask("HELLO 2 AUTH app right rest"))
                .isEqualTo("-ERR Syntax error in HELLO option '(redacted)'");
    }

    @Test
    void neitherATransactionNorABlockedRequestAvoidsTheDelay() throws IOException {
        Wire client = app();
        client.send("MULTI\r\n" + "AUTH guess\r\n".repeat(100) + "EXEC\r\nQUIT\r\n");
        assertThat(client.rest()).anyMatch(line -> line.startsWith("-TRYAGAIN too many failed logins"));
        assertThat(operator.figure("failed_logins")).isLessThan(15);

        Wire blocked = connect(2);
        blocked.send("AUTH app right\r\nBLPOP none 0.01\r\n" + "AUTH guess\r\n".repeat(4) + "QUIT\r\n");
        assertThat(blocked.rest())
                .filteredOn(line -> line.startsWith("-WRONGPASS"))
                .hasSize(4);
    }

    @Test
    void aStrangerIsDisconnectedAfterItsTime() throws IOException {
        Wire known = app();
        Wire stranger = connect(1);
        ok("CONFIG SET limits.login-timeout 1");

        assertThat(stranger.rest()).isEmpty();
        assertThat(known.ask("PING")).isEqualTo("+PONG");
        assertThat(operator.figure("closed_without_login")).isOne();
    }

    @Test
    void theOldestStrangerMakesRoomButAUserDoesNot() throws IOException {
        ok("CONFIG SET maxclients 3");
        Wire oldest = connect(1);
        awaitFigure("clients_without_login", 1);
        Wire younger = connect(1);
        awaitFigure("clients_without_login", 2);

        app();
        assertThat(oldest.rest()).isEmpty();
        assertThat(younger.ask("AUTH right")).isEqualTo("+OK");
        assertThat(connect(1).rest()).containsExactly("-ERR max number of clients reached");
    }

    @Test
    void aStrangerGetsOnlySoManyReplies() throws IOException {
        Wire stranger = connect(1);
        stranger.send("PING\r\n".repeat(500));

        List<String> replies = stranger.rest();
        assertThat(replies).hasSizeBetween(100, 400).allMatch(line -> line.startsWith("-NOAUTH"));
        assertThat(replies.getLast()).endsWith("disconnected.");
    }

    @Test
    void aFloodOfStrangersLeavesEachOfThemFewRepliesAndStillALogin() throws IOException {
        int replyCount;
        do {
            try (var stranger = new Wire(node.port(), 1)) {
                stranger.send("PING\r\n".repeat(500));
                replyCount = stranger.rest().size();
            }
        } while (replyCount > 100);

        Wire user = connect(1);
        user.send("AUTH app right\r\n" + "PING\r\n".repeat(2_000) + "QUIT\r\n");
        assertThat(user.rest()).hasSize(2_002);
    }

    @Test
    void aThousandStrangersHoldLittleMemoryWhileOthersAreServed() throws IOException {
        ok("CONFIG SET limits.login-timeout 0");
        List<String> kinds = List.of(
                "",
                "x".repeat(30_000),
                "*10\r\n" + ("$16000\r\n" + "x".repeat(16_000) + "\r\n").repeat(2),
                "*2\r\n$4\r\nAUTH\r\n$500000000\r\nabc",
                "nonsense\r\n".repeat(3_000));
        for (int i = 0; i < 1_000; i++) {
            connect(1).offer(kinds.get(i % kinds.size()));
            if (i % 50 == 0) assertThat(operator.ask("PING")).isEqualTo("+PONG");
        }
        // The silent 200 stay, and 2 MiB have room for fewer than 70 of the 400 with half a request.
        await().until(() -> operator.figure("total_connections_received") >= 1_001
                && operator.figure("clients_without_login") <= 270);

        assertThat(operator.figure("clients_without_login")).isGreaterThanOrEqualTo(200);
        assertThat(app().ask("PING")).isEqualTo("+PONG");
    }
}
