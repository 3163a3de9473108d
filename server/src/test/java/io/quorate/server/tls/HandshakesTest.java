package io.quorate.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What strangers cost before their handshake.
class HandshakesTest {
    private final Handshakes handshakes = new Handshakes(Credentials.of(Sources.set(
            Sources.set(Configuration.defaults(), "tls-cert-file=" + PemTest.file("ec.crt")),
            "tls-key-file=" + PemTest.file("ec-sec1.key"))));

    private EmbeddedChannel connect() {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        handshakes.begin(channel, "tls-port", () -> {});
        return channel;
    }

    @Test
    void aSilentConnectionHasNoEngineAndEndsAfterTenSeconds() throws Exception {
        try (var log = new TlsLog("tls.refused")) {
            EmbeddedChannel channel = connect();
            channel.advanceTimeBy(9, TimeUnit.SECONDS);
            channel.runPendingTasks();
            assertThat(channel.isOpen()).isTrue();
            assertThat(channel.pipeline().get(SslHandler.class)).isNull();
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runPendingTasks();
            assertThat(channel.isOpen()).isFalse();
            assertThat(log.next()).contains("why=\"time-out");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2a31", "1604", "160301000001", "160301400101", "16030100010200", "1703030001"})
    void nonsenseIsRefusedWithoutAnEngine(String hex) {
        EmbeddedChannel channel = connect();
        channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
        assertThat(channel.isOpen()).isFalse();
        assertThat(handshakes.failedCount()).isOne();
        assertThat(channel.finishAndReleaseAll()).as("an error for the peer").isTrue();
    }

    @Test
    void plainHttpIsAnsweredInHttp() {
        EmbeddedChannel channel = connect();
        channel.writeInbound(Unpooled.copiedBuffer("GET /healthz HTTP/1.1\r\n\r\n", StandardCharsets.US_ASCII));
        ByteBuf answer = channel.readOutbound();
        assertThat(answer.toString(StandardCharsets.US_ASCII))
                .startsWith("HTTP/1.1 400 ")
                .endsWith("TLS only\n");
        answer.release();
    }

    @Test
    void aHelloHasNoEngineBeforeItsLastByte() throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        var hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        EmbeddedChannel channel = connect();
        for (int i = 0; i < hello.position() - 1; i++)
            channel.writeInbound(Unpooled.wrappedBuffer(hello.array(), i, 1));
        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.pipeline().get(SslHandler.class)).isNull();
        channel.finishAndReleaseAll();
    }

    @Test
    void partsOfHellosHaveABoundAndTheOldestGoFirst() {
        byte[] part = Arrays.copyOf(HexFormat.of().parseHex("160301400001"), 16_000);
        List<EmbeddedChannel> all = Stream.generate(this::connect).limit(300).toList();
        for (EmbeddedChannel channel : all) channel.writeInbound(Unpooled.wrappedBuffer(part));
        assertThat(all.stream().filter(EmbeddedChannel::isOpen).count())
                .isEqualTo(Handshakes.PARTS_BYTES_MAX / part.length);
        assertThat(List.of(all.getFirst().isOpen(), all.getLast().isOpen())).containsExactly(false, true);
        all.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void largeHellosThatNeverEndHaveTheSameBound() {
        // A whole record, with the first half of a hello.
        byte[] record = Arrays.copyOf(HexFormat.of().parseHex("160301400001007f00"), 5 + 0x4000);
        List<EmbeddedChannel> all = Stream.generate(this::connect).limit(300).toList();
        for (EmbeddedChannel channel : all) channel.writeInbound(Unpooled.wrappedBuffer(record));
        assertThat(all.getLast().pipeline().get(SslHandler.class)).isNotNull();
        assertThat(all.stream().filter(EmbeddedChannel::isOpen).count())
                .isEqualTo(Handshakes.PARTS_BYTES_MAX / record.length);
        all.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void handshakesLeaveRoomForClients() {
        List<EmbeddedChannel> all = Stream.generate(this::connect).limit(50).toList();
        handshakes.limitTo(8);
        assertThat(all.subList(0, 10)).noneMatch(EmbeddedChannel::isOpen);
        assertThat(all.subList(10, 50)).allMatch(EmbeddedChannel::isOpen);
    }

    @Test
    void handshakesAboveTheLimitOfAnAddressPushOnlyEachOtherOut() {
        EmbeddedChannel within = connect();
        List<EmbeddedChannel> above =
                Stream.generate(EmbeddedChannel::new).limit(50).toList();
        for (EmbeddedChannel channel : above) {
            channel.freezeTime();
            handshakes.beginAboveLimit(channel, "tls-port", () -> {});
        }
        assertThat(above.subList(0, 18)).noneMatch(EmbeddedChannel::isOpen);
        assertThat(above.subList(18, 50)).allMatch(EmbeddedChannel::isOpen);
        assertThat(within.isOpen()).isTrue();
    }

    @Test
    void aFloodOfOneCauseHidesNoOther() {
        var now = new AtomicLong();
        var limited = new HandshakeLog(now::get);
        var peer = InetSocketAddress.createUnresolved("peer", 1);
        try (var log = new TlsLog("tls.refused")) {
            for (int i = 0; i < 100; i++) limited.failed("tls-port", peer, TlsFailure.PLAIN_TEXT);
            limited.failed("tls-port", peer, TlsFailure.TOO_SLOW);
            now.addAndGet(TimeUnit.SECONDS.toNanos(1));
            limited.failed("tls-port", peer, TlsFailure.PLAIN_TEXT);
            assertThat(log.rest()).hasSize(HandshakeLog.BURST + 2);
            assertThat(log.rest().getLast()).endsWith("not-logged=95");
        }
    }
}
