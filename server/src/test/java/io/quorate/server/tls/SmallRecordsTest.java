package io.quorate.server.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The short way and Netty's way, mixed, against Netty's own handler as the client.
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // the bytes that arrive show the outcome
class SmallRecordsTest {
    @TempDir
    Path folder;

    private final EmbeddedChannel server = new EmbeddedChannel();
    private final EmbeddedChannel client = new EmbeddedChannel();
    private int readCount;

    private SSLEngine connect(String protocol) throws Exception {
        var authority = new Issuer(folder, "ours");
        SSLContext context = authority.client(authority.issue("node"));
        SSLEngine ofServer = context.createSSLEngine();
        ofServer.setUseClientMode(false);
        SSLEngine ofClient = context.createSSLEngine();
        ofClient.setUseClientMode(true);
        ofClient.setEnabledProtocols(new String[] {protocol});
        server.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext ctx) {
                readCount++;
            }
        });
        server.pipeline().addLast(new SmallRecords(ofServer, Runnable::run, new SmallRecords.Scratch()));
        client.pipeline().addLast(new SslHandler(ofClient));
        for (int flight = 0; flight < 4; flight++) exchange(Integer.MAX_VALUE);
        assertThat(client.pipeline().get(SslHandler.class).handshakeFuture().isSuccess())
                .isTrue();
        return ofClient;
    }

    @AfterEach
    void release() {
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    private void exchange(int pieceBytes) {
        carry(client, server, pieceBytes);
        carry(server, client, Integer.MAX_VALUE);
    }

    private static void carry(EmbeddedChannel from, EmbeddedChannel to, int pieceBytes) {
        from.runPendingTasks();
        for (ByteBuf bytes; (bytes = from.readOutbound()) != null; bytes.release()) {
            while (bytes.isReadable()) to.writeInbound(bytes.readBytes(Math.min(pieceBytes, bytes.readableBytes())));
        }
    }

    private static String received(EmbeddedChannel channel) {
        var text = new StringBuilder();
        for (ByteBuf bytes; (bytes = channel.readInbound()) != null; bytes.release())
            text.append(bytes.toString(ISO_8859_1));
        return text.toString();
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void bytesArriveInOrderWhateverTheirSizesAndCutsAndThroughChangesOfKeys(String protocol) throws Exception {
        SSLEngine ofClient = connect(protocol);
        var random = new Random(1);
        for (int round = 0; round < 40; round++) {
            if (protocol.equals("TLSv1.3") && round % 7 == 3) ofClient.beginHandshake(); // asks for new keys
            var sent = new StringBuilder();
            for (int i = random.nextInt(3); i >= 0; i--) {
                String text = (round + "." + i).repeat(random.nextInt(4) == 0 ? 1 + random.nextInt(5_000) : 1);
                sent.append(text);
                client.writeAndFlush(bytes(text));
                server.write(bytes(text), server.voidPromise());
                if (random.nextBoolean()) server.flush();
            }
            server.flush();
            exchange(random.nextBoolean() ? Integer.MAX_VALUE : 30 + random.nextInt(2_000));
            assertThat(received(server)).isEqualTo(sent.toString());
            assertThat(received(client)).isEqualTo(sent.toString());
        }
    }

    @Test
    void aClientThatMustWaitIsNotRead() throws Exception {
        connect("TLSv1.3");
        server.config().setAutoRead(false);
        readCount = 0;
        client.writeAndFlush(bytes("PING"));
        exchange(Integer.MAX_VALUE);
        assertThat(received(server)).isEqualTo("PING");
        assertThat(readCount).isZero();
    }

    @Test
    void closingSaysSoAtOnce() throws Exception {
        connect("TLSv1.3");
        server.write(bytes("+OK"), server.voidPromise());
        server.pipeline().close();
        assertThat(server.isOpen()).isFalse();
        carry(server, client, Integer.MAX_VALUE);
        assertThat(received(client)).isEqualTo("+OK");
        assertThat(client.pipeline().get(SslHandler.class).sslCloseFuture().isSuccess())
                .isTrue();
    }

    @Test
    void aChangedRecordIsRefused() throws Exception {
        connect("TLSv1.3");
        client.writeAndFlush(bytes("PING"));
        ByteBuf record = client.readOutbound();
        record.setByte(7, ~record.getByte(7));
        assertThatThrownBy(() -> server.writeInbound(record)).isInstanceOf(SSLException.class);
        assertThat(received(server)).isEmpty();
    }
}
