package io.quorate.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceptBatchesTest {
    private static final int WAITING = 12;

    /// Counts the connections of a port's first turn.
    private static final class FirstTurn extends ChannelInboundHandlerAdapter {
        private final CompletableFuture<Integer> result = new CompletableFuture<>();
        private int count;

        @Override
        public void channelRead(ChannelHandlerContext context, Object connection) {
            count++;
            context.fireChannelRead(connection);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            result.complete(count);
        }
    }

    @Test
    void connectionsThatWaitAreAcceptedInOneTurn() throws Exception {
        EventLoopGroup loop = Transport.best().newGroup("accept");
        List<Socket> clients = new ArrayList<>();
        try {
            var first = new FirstTurn();
            Channel port = Transport.best()
                    .newPort(loop)
                    .option(ChannelOption.AUTO_READ, false)
                    .handler(first)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel child) {}
                    })
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            var address = (InetSocketAddress) port.localAddress();
            for (int i = 0; i < WAITING; i++) clients.add(new Socket(address.getAddress(), address.getPort()));
            port.config().setAutoRead(true);

            assertThat(first.result.get()).isEqualTo(WAITING);
        } finally {
            for (Socket client : clients) client.close();
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
