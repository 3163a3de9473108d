package io.quorate.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The client against a server whose replies are given.
class RespClientTest {
    private static final int ANSWER_MILLIS = 60_000;

    private ServerSocket listener;
    private RespClient client;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        client = new RespClient(listener.getLocalPort(), ANSWER_MILLIS);
        server = listener.accept();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        listener.close();
    }

    private void answer(String bytes) throws IOException {
        server.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void aRequestIsSentByteByByte() throws IOException {
        answer("+OK\r\n");
        assertThat(client.ask("SET", "k\u00e9", "")).isEqualTo("OK");
        byte[] expected = "*3\r\n$3\r\nSET\r\n$2\r\nk\u00e9\r\n$0\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1);
        assertThat(server.getInputStream().readNBytes(expected.length)).isEqualTo(expected);
    }

    @Test
    void eachKindOfReplyIsRead() throws IOException {
        answer("*6\r\n+a\r\n$4\r\n\r\n\u00ff\0\r\n:-7\r\n$-1\r\n*-1\r\n-ERR no\r\n");
        assertThat(client.ask("ALL"))
                .isEqualTo(Arrays.asList("a", "\r\n\u00ff\0", -7L, null, null, new RespClient.Refused("ERR no")));
    }

    @Test
    void anErrorIsThrownWhereSuccessIsExpected() throws IOException {
        answer("-LOADING wait\r\n");
        assertThatThrownBy(() -> client.call("PING"))
                .isInstanceOf(RespClient.RefusedException.class)
                .hasMessage("LOADING wait");
        answer(":1\r\n");
        assertThat(client.text("DBSIZE")).isEmpty();
    }

    @Test
    void repliesToABatchComeInOrder() throws IOException {
        answer(":1\r\n:2\r\n");
        client.send(List.of(new String[] {"INCR", "k"}, new String[] {"INCR", "k"}));
        assertThat(client.receive()).isEqualTo(1L);
        assertThat(client.receive()).isEqualTo(2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "+O", "$5\r\nabc", "*2\r\n:1\r\n"})
    void aCutReplyIsAClosedConnection(String bytes) throws IOException {
        answer(bytes);
        server.shutdownOutput();
        assertThatThrownBy(() -> client.ask("PING"))
                .isInstanceOf(EOFException.class)
                .hasMessage(address() + " closed the connection");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 400 Bad Request\r\n\r\n", "\r\n", "no line of RESP\n", "+a\rb"})
    void anotherProtocolIsNamed(String bytes) throws IOException {
        answer(bytes);
        assertThatThrownBy(() -> client.ask("PING"))
                .isInstanceOf(IOException.class)
                .hasMessage(address() + " does not speak the Redis protocol: is this the port for clients?");
    }

    @Test
    void anEndlessLineIsRefused() throws IOException {
        answer("+" + "x".repeat(70_000));
        assertThatThrownBy(() -> client.ask("PING")).hasMessageContaining("does not speak the Redis protocol");
    }

    @Test
    void aSilentServerIsGivenUp() throws IOException {
        client.waitAtMost(1);
        assertThatThrownBy(() -> client.ask("PING")).isInstanceOf(SocketTimeoutException.class);
    }

    private String address() {
        return "localhost:" + listener.getLocalPort();
    }
}
