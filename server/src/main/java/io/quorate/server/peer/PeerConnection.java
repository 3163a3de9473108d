package io.quorate.server.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.guard.Origin;
import io.quorate.server.net.Transport;
import io.quorate.server.tls.TlsFailure;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A connection with another node: a handshake, then frames. Both may run inside TLS ([Encryption]).
///
/// | from | to | when |
/// | --- | --- | --- |
/// | GREETING | PROVING | the other end's [Hello] is acceptable |
/// | PROVING | UP | the other end's [Proof] is right, and it is still acceptable |
/// | any | OVER | one end refused the other, the other end stopped responding, or the socket closed |
///
/// Everything runs on the node's event loop.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write or a close ended
final class PeerConnection extends ChannelInboundHandlerAdapter implements FrameReader.Sink {
    /// The end that opened the connection, and the end that accepted it.
    enum Role {
        DIALLER,
        ACCEPTOR;

        Role other() {
            return this == DIALLER ? ACCEPTOR : DIALLER;
        }
    }

    /// Callbacks to the owner of the connection.
    interface Owner {
        /// The current introduction of this node.
        Introduction introduction();

        /// The first message of this end, with a new nonce.
        Hello hello();

        PeerConfig config();

        PeerGate gate();

        /// Checks the other end before it has proven that it knows the password.
        ///
        /// @param own the first message of this end
        Optional<PeerRefusal> judge(PeerConnection connection, Hello own, Hello other);

        /// Checks the other end again after its proof.
        Optional<PeerRefusal> admit(PeerConnection connection, Hello other);

        void up(PeerConnection connection, Hello other);

        void receive(Hello other, byte[] frame);

        void heard(Hello other, Introduction said);

        /// The connection has ended. Called once, even if the connection was never up.
        void over(PeerConnection connection, Ending ending);

        /// The socket is closed.
        void closed(PeerConnection connection);

        void flushAtEndOfTurn(PeerConnection connection);

        void bug(Throwable thrown);
    }

    private enum Phase {
        GREETING,
        PROVING,
        UP,
        OVER
    }

    /// Size of one write: enough to make the call cheap, and small enough for pooled buffers.
    static final int WRITE_BYTES = 256 * 1024;

    /// A name, some addresses and a list of names take a few hundred bytes.
    static final int HANDSHAKE_BYTES_MAX = 64 * 1024;

    /// Time limit for the handshake.
    static final int HANDSHAKE_TICKS_MAX = 10;
    /// Interval of beats on a connection without other traffic.
    private static final int BEAT_TICKS = 2;
    /// An end that receives nothing for this long, three beats, considers the connection lost. TCP itself would
    /// continue for minutes, and after an outage of one minute would take another one to notice the loss.
    static final int SILENT_TICKS_MAX = 6;
    /// Time in which the other end may read the last message and close the connection.
    private static final int LINGER_TICKS_MAX = 2;

    private static final byte[] NOTHING = {};

    private final Role role;
    private final Owner owner;
    private final FrameReader reader = new FrameReader(HANDSHAKE_BYTES_MAX);
    private final FrameQueue queue = new FrameQueue();
    private PeerCounters counters = new PeerCounters();

    private @Nullable ChannelHandlerContext context;
    /// The address that this end dials, as it was given; null at the accepting end.
    private @Nullable Endpoint aim;

    private boolean dialsWithTls;
    /// Null in plain text.
    private @Nullable Encryption encryption;

    /// Null unless both ends have agreed on it.
    private @Nullable Compression compression;

    private Phase phase = Phase.GREETING;
    /// The first message of each end, as sent.
    private byte[] ownHello = NOTHING;

    private byte[] otherHello = NOTHING;
    private @Nullable Hello own;
    private @Nullable Hello other;
    /// Null before the other end's proof.
    private PeerGate.@Nullable Credential credential;

    private boolean hasIssuedTicket;
    /// The last introduction sent to the other end.
    private @Nullable Introduction told;
    private String address = "";

    private @Nullable Instant upSince;
    private long upNanos;
    private int ticks;
    private int silentTicks;
    private int unspokenTicks;
    private int lingerTicks;
    private boolean hasBegun;
    private boolean hasInput;
    private boolean hasRead;
    private boolean isFlushing;
    private boolean isListedForFlush;
    private boolean isPaused;

    PeerConnection(Role role, Owner owner) {
        this.role = role;
        this.owner = owner;
    }

    Role role() {
        return role;
    }

    /// Sets what this end is about to dial.
    void aim(Endpoint dialled, boolean withTls) {
        aim = dialled;
        dialsWithTls = withTls;
    }

    boolean isEncrypted() {
        return encryption != null;
    }

    /// The way that this end has dialled; empty at the accepting end, and before the socket is open.
    Optional<Route> route() {
        Endpoint dialled = aim;
        if (dialled == null) return Optional.empty();
        return Endpoint.parse(address).map(resolved -> new Route(dialled, resolved, isEncrypted()));
    }

    boolean isUp() {
        return phase == Phase.UP;
    }

    /// The time when the connection came up; empty if it never did.
    Optional<Instant> upSince() {
        return Optional.ofNullable(upSince);
    }

    /// Time since the connection came up; 0 if it never did.
    long upNanos() {
        return upSince == null ? 0 : System.nanoTime() - upNanos;
    }

    /// The first message of the other end; null before it arrives.
    @Nullable
    Hello other() {
        return other;
    }

    /// True if the other end opened the connection for heartbeats alone.
    boolean isForBeats() {
        return other != null && other.use() == Hello.Use.BEATS;
    }

    /// The other end's process has sent a heartbeat in another way.
    void isAlive() {
        silentTicks = 0;
    }

    /// The address of the other end's socket.
    String address() {
        return address;
    }

    /// Number of bytes that wait to be written.
    long waitingBytes() {
        return queue.bytes();
    }

    /// Uses the counters of the other end's node from now on.
    void count(PeerCounters its) {
        counters = its;
    }

    // ---- The handshake ----

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        address = print(ctx.channel().remoteAddress());
        if (aim != null && dialsWithTls)
            encryption = Encryption.dial(ctx, owner.config().tls().credentials(), aim);
        if (role == Role.DIALLER) greet(ctx);
    }

    private void greet(ChannelHandlerContext ctx) {
        ownHello = own().encode();
        begin(ctx);
        put(FrameKind.HELLO, ownHello);
    }

    /// The first message of this end, which stays the same for the whole connection.
    Hello own() {
        Hello known = own;
        if (known != null) return known;
        Hello made = owner.hello();
        own = made;
        told = made.introduction();
        return made;
    }

    private void begin(ChannelHandlerContext ctx) {
        if (hasBegun) return;
        hasBegun = true;
        ctx.write(Unpooled.wrappedBuffer(Preamble.OURS.encode()), ctx.voidPromise());
    }

    @Override
    public void take(int kind, byte[] body) throws PeerRefusedException {
        if (phase == Phase.OVER) return;
        if (kind == FrameKind.REFUSED) {
            end(Ending.refused(PeerRefusal.decode(body), false));
            return;
        }
        switch (phase) {
            case GREETING -> {
                expect(FrameKind.HELLO, kind);
                onHello(body);
            }
            case PROVING -> {
                expect(FrameKind.PROOF, kind);
                onProof(body);
            }
            case UP -> onFrame(known(), kind, body);
            case OVER -> {}
        }
    }

    private static void expect(int expected, int kind) throws PeerRefusedException {
        if (kind != expected) {
            throw new PeerRefusedException(
                    PeerRefusal.Reason.MALFORMED, "received a frame of kind " + kind + " instead of kind " + expected);
        }
    }

    private void onHello(byte[] body) throws PeerRefusedException {
        otherHello = body;
        Hello hello = Hello.decode(body);
        other = hello;
        Optional<PeerRefusal> objection = objectionOfTls(hello).or(() -> owner.judge(this, own(), hello));
        if (objection.isPresent()) {
            refuse(objection.get());
            return;
        }
        phase = Phase.PROVING;
        if (role == Role.ACCEPTOR) greet(context());
        else put(FrameKind.PROOF, owner.gate().prove(transcript()));
    }

    private Optional<PeerRefusal> objectionOfTls(Hello hello) {
        if (encryption != null) return encryption.objection(hello);
        if (owner.config().tls().allowsPlainText()) return Optional.empty();
        return Optional.of(PeerRefusal.ofTls("plain text: " + hello.name() + " connects without TLS to a node with"
                + " tls-peers=require (it needs tls-peers=accept or require, and a valid certificate)"));
    }

    private void onProof(byte[] proof) throws PeerRefusedException {
        Hello hello = known();
        credential = owner.gate()
                .check(proof, transcript(), Origin.of(context().channel().remoteAddress()));
        Optional<PeerRefusal> objection =
                owner.gate().objection(hello, credential).or(() -> owner.admit(this, hello));
        if (objection.isPresent()) {
            refuse(objection.get());
            return;
        }
        if (role == Role.ACCEPTOR) put(FrameKind.PROOF, owner.gate().prove(transcript()));
        phase = Phase.UP;
        if (own().isCompressedWith(hello)) compression = new Compression();
        upSince = Instant.now();
        upNanos = System.nanoTime();
        reader.allow(owner.config().limits().frameBytesMax());
        owner.up(this, hello);
        introduce(owner.introduction());
        review();
    }

    /// Follows a change of the members or the users: a member gets its ticket, and a node that is none has to be
    /// acceptable still.
    void review() {
        if (phase != Phase.UP || credential == null || own().use() == Hello.Use.BEATS || isForBeats()) return;
        PeerGate gate = owner.gate();
        if (!gate.isMember(known().node())) {
            gate.objection(known(), credential).ifPresent(this::refuse);
        } else if (!hasIssuedTicket && gate.issuesTo(known())) {
            hasIssuedTicket = true;
            gate.issue(known().node()).ifPresent(key -> put(FrameKind.TICKET, key));
        }
    }

    private Transcript transcript() {
        return new Transcript(role, own(), known(), hello(Role.DIALLER), hello(Role.ACCEPTOR));
    }

    private byte[] hello(Role whose) {
        return whose == role ? ownHello : otherHello;
    }

    // ---- What comes in ----

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            boolean isFirst = !hasInput;
            hasInput = true;
            if (isFirst && role == Role.ACCEPTOR && TlsFailure.beginsHandshake(bytes) && takesTls(ctx, bytes)) return;
            silentTicks = 0;
            hasRead = true;
            counters.bytesReceived += bytes.readableBytes();
            if (phase != Phase.OVER) reader.read(bytes, this);
        } catch (PeerRefusedException wrong) {
            refuse(wrong.refusal());
        } catch (MalformedException wrong) {
            refuse(PeerRefusal.unreadable(String.valueOf(wrong.getMessage())));
        } catch (RuntimeException bug) {
            owner.bug(bug);
        } finally {
            bytes.release();
        }
    }

    /// One port serves plain text and TLS, whose first bytes differ.
    ///
    /// @return whether TLS has taken the bytes
    private boolean takesTls(ChannelHandlerContext ctx, ByteBuf bytes) throws PeerRefusedException {
        PeerTls tls = owner.config().tls();
        if (tls.allowsTls()) {
            encryption = Encryption.accept(ctx, tls.credentials());
            ctx.pipeline().fireChannelRead(bytes.retain());
            return true;
        }
        if (bytes.readableBytes() < Preamble.BYTES) return false; // no node sends so little
        // The preamble of the reply tells the other end that this one speaks plain text.
        throw new PeerRefusedException(
                PeerRefusal.Reason.TLS,
                "not plain text: the peer speaks TLS, and this node has"
                        + " tls-peers=off (a node with tls-peers=accept goes on in plain text)");
    }

    private void onFrame(Hello from, int kind, byte[] body) {
        switch (kind) {
            case FrameKind.FRAME -> {
                counters.framesReceived++;
                owner.receive(from, body);
            }
            case FrameKind.COMPRESSED -> {
                if (compression == null) throw new MalformedException("a compressed frame, which was not agreed on");
                onFrame(
                        from,
                        FrameKind.FRAME,
                        compression.expand(body, owner.config().limits().frameBytesMax()));
            }
            case FrameKind.INTRODUCTION -> owner.heard(from, Introduction.decode(new ByteSource(body)));
            case FrameKind.TICKET -> {
                if (owner.gate().keep(from.node(), own().node(), body)) put(FrameKind.TICKET_KEPT, NOTHING);
            }
            case FrameKind.TICKET_KEPT -> owner.gate().kept(from.node());
            default -> {} // a beat, or an unknown kind from a newer version
        }
    }

    /// Pauses or resumes reading. A connection that has just come up reads until it is paused.
    void pause(boolean isPausedNow) {
        if (isPaused == isPausedNow || context == null) return;
        isPaused = isPausedNow;
        context.channel().config().setAutoRead(!isPausedNow);
    }

    // ---- What goes out ----

    /// Sends a frame, or drops it.
    ///
    /// @param isUrgent whether the frame overtakes all waiting frames, however many there are; ignored for a long
    ///     frame
    void send(byte[] frame, boolean isUrgent) {
        boolean overtakes = isUrgent && frame.length <= Frames.PART_BYTES_MAX;
        boolean hasRoom = overtakes || queue.bytes() < owner.config().limits().outboundBytesMax();
        if (phase != Phase.UP || !hasRoom) {
            counters.framesDropped++;
            return;
        }
        counters.framesSent++;
        // Urgent frames carry `system`, with its users: their lengths must not tell what they contain.
        byte[] compressed = compression == null || isUrgent ? null : compression.compress(frame);
        if (overtakes) queue.addUrgent(FrameKind.FRAME, frame);
        else if (compressed != null) queue.add(FrameKind.COMPRESSED, compressed);
        else queue.add(FrameKind.FRAME, frame);
        flushAtEndOfTurn();
    }

    /// Sends this node's introduction, unless the other end already has it.
    void introduce(Introduction said) {
        if (phase != Phase.UP || said.equals(told)) return;
        told = said;
        var sink = new ByteSink(HANDSHAKE_BYTES_MAX / 256);
        said.encode(sink);
        put(FrameKind.INTRODUCTION, sink.toByteArray());
    }

    private void put(int kind, byte[] body) {
        queue.add(kind, body);
        flushAtEndOfTurn();
    }

    private void flushAtEndOfTurn() {
        if (isListedForFlush) return;
        isListedForFlush = true;
        owner.flushAtEndOfTurn(this);
    }

    /// Writes as many waiting frames as the socket takes.
    void flush() {
        isListedForFlush = false;
        ChannelHandlerContext ctx = context;
        if (ctx == null || isFlushing) return; // a write may call this method again
        isFlushing = true;
        while (!queue.isEmpty() && ctx.channel().isWritable()) {
            ByteBuf out = ctx.alloc().directBuffer((int) Math.min(queue.bytes(), WRITE_BYTES));
            queue.fill(out);
            counters.bytesSent += out.readableBytes();
            unspokenTicks = 0;
            ctx.writeAndFlush(out, ctx.voidPromise());
        }
        isFlushing = false;
        if (phase == Phase.OVER && queue.isEmpty()) closeOutput(ctx);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) flush();
    }

    // ---- Time ----

    /// Called at regular intervals.
    void tick() {
        ticks++;
        switch (phase) {
            case GREETING, PROVING -> {
                if (ticks > HANDSHAKE_TICKS_MAX) end(Ending.lost("no handshake in time"));
            }
            case UP -> {
                if (!isPaused && ++silentTicks > SILENT_TICKS_MAX) end(Ending.lost("it stopped responding"));
                else beat();
            }
            case OVER -> {
                if (++lingerTicks > LINGER_TICKS_MAX) closeSocket();
            }
        }
    }

    /// Sends a beat if it is due. The dialling end sends beats by itself, the accepting end only in response to
    /// input: while a long frame is arriving, that response is the only sign that it gets through.
    private void beat() {
        if (++unspokenTicks < BEAT_TICKS || !queue.isEmpty()) return;
        if (role == Role.ACCEPTOR && !hasRead && !isPaused) return;
        hasRead = false;
        put(FrameKind.BEAT, NOTHING);
    }

    // ---- The end ----

    /// Sends the reason to the other end, and ends the connection.
    void refuse(PeerRefusal refusal) {
        if (phase == Phase.OVER) return;
        over(Ending.refused(refusal, true));
        queue.dropUnbegun();
        if (role == Role.ACCEPTOR && !hasInput && owner.config().tls().allowsTls()) {
            closeSocket(); // words in plain text would tell a dialling node that this one has no TLS
        } else if (refusal.reason() == PeerRefusal.Reason.STRANGER) {
            answerStranger(refusal);
        } else if (context != null) {
            begin(context);
            put(FrameKind.REFUSED, refusal.encode());
        }
        flush();
    }

    /// Refuses a client that is not a node, in the Redis protocol, which most of them use.
    private void answerStranger(PeerRefusal refusal) {
        byte[] text = ("-ERR " + refusal.text() + "\r\n").getBytes(StandardCharsets.US_ASCII);
        context().writeAndFlush(Unpooled.wrappedBuffer(text), context().voidPromise());
    }

    /// Ends the connection at once, without a message.
    void drop(String why) {
        end(Ending.lost(why));
    }

    private void end(Ending ending) {
        if (phase != Phase.OVER) over(ending);
        closeSocket();
    }

    private void closeSocket() {
        if (encryption != null) encryption.closeSocket();
        else if (context != null) context.close();
    }

    private void over(Ending ending) {
        phase = Phase.OVER;
        owner.over(this, ending);
    }

    /// Closes only the sending direction: closing a socket with unread input would discard the last message.
    static void closeOutput(ChannelHandlerContext ctx) {
        if (ctx.channel() instanceof DuplexChannel channel && !channel.isOutputShutdown()) {
            ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> channel.shutdownOutput());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) closeSocket();
        else Encryption.onFailure(event, this::endsByTls);
    }

    /// Ends the connection if TLS has caused an exception. The socket stays open for the alert.
    private boolean endsByTls(Throwable cause) {
        if (encryption == null) return false;
        Optional<Ending> ending = encryption.fail(cause);
        if (ending.isEmpty()) return false;
        if (phase != Phase.OVER) over(ending.get());
        queue.dropUnbegun();
        return true;
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        end(Ending.lost("it closed the connection"));
        if (compression != null) compression.close();
        owner.closed(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (endsByTls(cause)) return;
        if (Transport.isLost(cause)) end(Ending.lost(String.valueOf(cause.getMessage())));
        else owner.bug(cause);
    }

    private static String print(SocketAddress address) {
        if (!(address instanceof InetSocketAddress internet)) return String.valueOf(address);
        return new Endpoint(internet.getAddress().getHostAddress(), internet.getPort()).toString();
    }

    private Hello known() {
        if (other == null) throw new IllegalStateException("the peer has not said hello yet");
        return other;
    }

    private ChannelHandlerContext context() {
        if (context == null) throw new IllegalStateException("the connection has no socket yet");
        return context;
    }
}
