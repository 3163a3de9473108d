package io.quorate.server.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.guard.Origin;
import io.quorate.server.resp.Input;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// A client without a login, while its starting node learns whether one is needed.
class EarlyClientTest {
    private static final String PING = "PING\r\n";
    private static final String MANY_WORDS = "*11\r\n" + "$1\r\nx\r\n".repeat(11);
    private static final String ADMITTED = "+OK\r\n";
    private static final String NOT_ADMITTED = "-NOAUTH\r\n";

    private final Configuration configuration = Configuration.defaults();
    private User firstUser = User.ANONYMOUS;

    @Test
    void aClientIsAdmittedOnceTheNodeLearnsThatNoLoginIsNeeded() {
        EmbeddedChannel client = connect();
        assertThat(ask(client, PING)).isEqualTo(NOT_ADMITTED);
        firstUser = User.DEFAULT;
        assertThat(ask(client, MANY_WORDS)).isEqualTo(ADMITTED);
    }

    @Test
    void aClientIsNoLongerAdmittedOnceTheNodeLearnsThatALoginIsNeeded() {
        firstUser = User.DEFAULT;
        EmbeddedChannel client = connect();
        assertThat(ask(client, PING)).isEqualTo(ADMITTED);
        firstUser = User.ANONYMOUS;
        assertThat(ask(client, PING)).isEqualTo(NOT_ADMITTED);
        assertThat(ask(client, MANY_WORDS)).isEqualTo("-ERR Protocol error: unauthenticated multibulk length\r\n");
    }

    @Test
    void theTimeForALoginEndsOnlyAClientThatNeedsOne() {
        EmbeddedChannel needsOne = connect();
        EmbeddedChannel needsNone = connect();
        passTheTimeForALogin(needsOne);
        firstUser = User.DEFAULT;
        passTheTimeForALogin(needsNone);
        assertThat(needsOne.isOpen()).isFalse();
        assertThat(needsNone.isOpen()).isTrue();
    }

    private void passTheTimeForALogin(EmbeddedChannel client) {
        client.advanceTimeBy(configuration.get(AbuseKeys.LOGIN_TIMEOUT).toSeconds(), TimeUnit.SECONDS);
        client.runPendingTasks();
    }

    private EmbeddedChannel connect() {
        Origin origin = Origin.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
        return new EmbeddedChannel(new EarlyClient(new Doorman(), configuration, new Input(), origin, 1));
    }

    private static String ask(EmbeddedChannel client, String request) {
        client.writeInbound(Unpooled.copiedBuffer(request, ISO_8859_1));
        ByteBuf reply = client.readOutbound();
        String text = reply.toString(ISO_8859_1);
        reply.release();
        return text;
    }

    /// Tells a client only whether it is admitted.
    private final class Doorman implements EarlyClient.Service {
        @Override
        public Reply answer(EarlyClient client, byte[][] request) {
            return client.isAuthenticated() ? Reply.OK : Reply.error("NOAUTH");
        }

        @Override
        public User firstUser() {
            return firstUser;
        }

        @Override
        public Optional<Reply> refusalOfAll() {
            return Optional.empty();
        }

        @Override
        public Optional<User> logInAgain(EarlyClient client, byte[] password) {
            return Optional.empty();
        }
    }
}
