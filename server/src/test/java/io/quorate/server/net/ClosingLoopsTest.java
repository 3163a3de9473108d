package io.quorate.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.quorate.core.NoBugs;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
@SuppressWarnings("FutureReturnValueIgnored") // the end of the loop is awaited
class ClosingLoopsTest {
    @Test
    void socketsAreClosedAlsoIfATaskOfTheLoopEndsIt() throws Exception {
        Transport transport = Transport.best();
        EventLoopGroup group = transport.newGroup("ends itself");
        var accepted = new CountDownLatch(1);
        Channel port = new ServerBootstrap()
                .group(group)
                .channel(transport.serverChannel())
                .childHandler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        accepted.countDown();
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        var address = (InetSocketAddress) port.localAddress();
        try (var client = new Socket(address.getAddress(), address.getPort())) {
            client.setSoTimeout(10_000);
            accepted.await();
            group.next().execute(() -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS));
            group.terminationFuture().sync();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThatThrownBy(() -> new Socket(address.getAddress(), address.getPort()).close())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void aTaskThatThrowsIsLoggedAsABugAndRepeated() throws Exception {
        EventLoopGroup group = Transport.best().newGroup("throws");
        var runs = new CountDownLatch(2);
        RuntimeException bug = NoBugs.provoked();
        String mark = "run " + System.nanoTime();
        Runnable task = () -> {
            runs.countDown();
            if (runs.getCount() == 1) throw new IllegalStateException(mark, bug);
        };
        group.scheduleAtFixedRate(task, 0, 1, TimeUnit.MILLISECONDS);
        runs.await();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();

        String file = System.getenv("QUORATE_BUG_FILE");
        assertThat(file).as("QUORATE_BUG_FILE, which the build sets").isNotNull();
        assertThat(Files.readString(Path.of(file))).contains(mark);
    }
}
