package io.quorate.server.peer;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.tls.Credentials;
import io.quorate.server.tls.TlsFailure;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// TLS on one connection between nodes.
///
///     socket --> Encryption --> SslHandler --> PeerConnection
///
/// Netty's handler closes the socket when TLS fails, and unread input would then discard the alert with the reason. So
/// this handler stops that close, and the [PeerConnection] ends as after any other refusal.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write or a close ended
final class Encryption extends ChannelDuplexHandler {
    private static final String ALERT_RECEIVED = "Received fatal alert";

    private final Credentials credentials;
    private final SSLEngine engine;
    private @Nullable ChannelHandlerContext context;
    private boolean hasFailed;

    private Encryption(Credentials credentials, SSLEngine engine) {
        this.credentials = credentials;
        this.engine = engine;
    }

    /// Begins the handshake on a connection that this node has opened. The other end's certificate must name the host.
    static Encryption dial(ChannelHandlerContext connection, Credentials credentials, Endpoint address) {
        return new Encryption(credentials, credentials.peerClientEngine(address.host(), address.port()))
                .before(connection);
    }

    /// Expects the handshake on a connection that another node has opened.
    static Encryption accept(ChannelHandlerContext connection, Credentials credentials) {
        return new Encryption(credentials, credentials.peerServerEngine()).before(connection);
    }

    private Encryption before(ChannelHandlerContext connection) {
        connection.pipeline().addFirst(this);
        connection.pipeline().addBefore(connection.name(), null, credentials.handler(engine));
        return this;
    }

    /// Checks that the other end's certificate is that of the node that has said hello.
    Optional<PeerRefusal> objection(Hello other) {
        try {
            var certificate = (X509Certificate) engine.getSession().getPeerCertificates()[0];
            String host = other.endpoint().map(Endpoint::host).orElse("");
            return NodeCertificate.objection(certificate, host).map(PeerRefusal::ofTls);
        } catch (SSLPeerUnverifiedException _) {
            return Optional.of(PeerRefusal.ofTls("no client certificate: the peer showed none"));
        }
    }

    /// Passes on the failure that an event of the pipeline reports, if it reports one.
    static void onFailure(Object event, Consumer<Throwable> failed) {
        if (event instanceof SslHandshakeCompletionEvent end && !end.isSuccess()) failed.accept(end.cause());
    }

    /// The end of the connection after an exception of TLS; empty if the exception has another cause.
    Optional<Ending> fail(Throwable cause) {
        // The JDK's parsers also throw unchecked exceptions, which Netty's decoder wraps.
        if (!TlsFailure.isTls(cause) && !(cause instanceof DecoderException)) return Optional.empty();
        hasFailed = true;
        String why = credentials.why(cause);
        if (why.startsWith("plain text")) {
            return Optional.of(Ending.refused(
                    PeerRefusal.ofTls(why + " (it has tls-peers=off, or runs a release without TLS)"), false));
        }
        boolean isOurs = !String.valueOf(cause.getMessage()).contains(ALERT_RECEIVED);
        return Optional.of(Ending.refused(PeerRefusal.ofTls(why), isOurs));
    }

    /// Closes the socket at once. Netty's handler would wait for seconds until a full socket takes its last message.
    void closeSocket() {
        if (context != null) context.close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (hasFailed) ReferenceCountUtil.release(message);
        else ctx.fireChannelRead(message);
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        ctx.channel().closeFuture().addListener(_ -> promise.trySuccess());
        PeerConnection.closeOutput(ctx);
    }
}
