package io.quorate.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplySize;
import io.quorate.core.identity.User;
import io.quorate.core.publish.Subscriber;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.server.config.Keys;
import io.quorate.server.guard.Audit;
import io.quorate.server.log.NodeLog;
import io.quorate.server.resp.ParsedAhead;
import io.quorate.server.resp.ProtocolException;
import io.quorate.server.stats.Traffic;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A client connection: passes its requests to the shard, and the shard's replies to its socket.
///
/// The socket is not read while too many requests are in progress or too many replies are unread. Everything runs on
/// the shard's thread.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write or a close ended
public final class ClientConnection extends ChannelInboundHandlerAdapter implements Client {
    /// Largest buffer of input that waits for the reading of other sockets. It does not count as the client's memory.
    private static final int WAITING_INPUT_BYTES_MAX = 4 * 1024;

    private static final String DENIED = "DENIED Quorate is running in protected mode: user default needs no password,"
            + " so only clients on the node's own machine are served. Give that user a password, or switch it off";

    private final Clients clients;
    private final Shard shard;
    private final Connection connection;
    private final ClientState state;
    private final MemoryAccount memory;
    private final Outlet outlet;
    private final Intake intake;
    private final Inbox inbox;
    private final Throttle throttle;
    private final Subscriber subscriber = new Subscriber(this::push, this::mayRead);
    private final NearCache nearCache;

    /// Null if the socket is on the shard's thread.
    private final @Nullable Relay relay;

    private @Nullable ChannelHandlerContext context;
    /// True if the socket is read.
    private boolean isReading = true;

    /// True if input waits for [#takeInput()].
    private boolean isInputWaiting;

    private boolean isListedForFlush;
    /// True while the client is among the [Strangers].
    private boolean isStranger;
    /// The last reply, to be sent after all others; null if there is none, or if the connection is not ending.
    private @Nullable Reply farewell;
    /// True if the client has closed its sending side.
    private boolean isInputOver;
    private long inputOverSecond;

    /// True if the node has closed the socket.
    private boolean isDismissed;

    /// True while the requests of a client that has gone are still carried out.
    private boolean isFinishing;
    /// When the client last had little unread output, or no subscriptions.
    private long promptSecond;

    /// @param kind how requests for partitions of other nodes are handled
    ClientConnection(Clients clients, Shard shard, Connection.Kind kind, @Nullable Relay relay) {
        this.relay = relay;
        this.clients = clients;
        this.shard = shard;
        connection = shard.connect(this, kind);
        state = new ClientState(clients);
        memory = new MemoryAccount(clients.memory(), this);
        outlet = new Outlet(clients, this::listForFlush, this::fail);
        nearCache = new NearCache(clients, shard, connection, this);
        throttle = new Throttle(
                clients.allowances(), this::resume, () -> clients.traffic().limited(Traffic.Limited.RATE));
        var login = new HeldLogin(clients, this, connection);
        intake = new Intake(clients, shard, connection, outlet, memory, nearCache, login, throttle);
        inbox = new Inbox(connection);
        subscriber.onGap(this::closeAfterGap);
    }

    /// The client that has sent a command.
    public static ClientConnection of(Caller caller) {
        return (ClientConnection) ((Connection) caller).client();
    }

    // ---- From the socket to the shard ----

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        state.connected(ctx.channel());
        if (state.isTls() || relay != null) outlet.writeThroughPipeline();
        clients.added(this);
        throttle.connected(state.origin().network());
        throttle.queueAt(clients.place(this::resume, intake::unreadBytes));
        authenticate(state.user);
        if (clients.keepsOut(ctx.channel().remoteAddress())) {
            clients.guard().audit().refused(state.origin(), Audit.Via.CLIENT, null, Keys.PROTECTED_MODE.name(), "");
            closeWith(DENIED);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        takeInput();
        // Redis carries out a pipeline as it reads it, so a client may send one and leave.
        boolean hasBacklog =
                connection.awaitsPartitions() || !connection.incoming().isEmpty() || !intake.isEmpty();
        isFinishing = !isDismissed && connection.isInCluster() && hasBacklog && isBusy();
        if (isFinishing) {
            shard.leaves(connection);
            inputOverSecond = clients.second();
        } else {
            end();
        }
    }

    /// True if requests are under way or await their turn. A pop that waits for data does not count.
    private boolean isBusy() {
        return connection.busyCount() > 0
                || connection.waitsFor() == WaitReason.MEMORY
                || connection.unansweredCount() == 0 && throttle.isWaiting();
    }

    /// Goes on with the input of a client that has gone.
    private void drain() {
        throttle.holds(connection.busyCount());
        resume();
        if (isFinishing && !isBusy()) finish();
    }

    /// Forgets a client that has gone, in a task of its own as after the close of a socket.
    private void finish() {
        isFinishing = false;
        intake.stop();
        if (context != null) context.executor().execute(this::end);
    }

    private void end() {
        intake.stop();
        clients.subscriptions().forget(subscriber);
        clients.monitors().end(this);
        nearCache.leave();
        shard.disconnect(connection);
        clients.removed(this);
        throttle.disconnected();
        intake.drop();
        outlet.close();
        memory.leave();
        memory.report(0, 0, 0);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        read((ByteBuf) message, null);
    }

    /// @param parsed the first requests in the bytes, if a thread for sockets has parsed them
    void read(ByteBuf bytes, @Nullable ParsedAhead parsed) {
        clients.traffic().read(bytes.readableBytes());
        state.lastReadSecond = clients.second();
        if (intake.isStopped()) {
            bytes.release();
            return;
        }
        boolean isFirst = intake.isEmpty();
        boolean mayWait = isFirst && relay == null && bytes.capacity() <= WAITING_INPUT_BYTES_MAX;
        intake.add(bytes);
        isInputWaiting = mayWait && clients.takeAfterReading(this);
        if (isInputWaiting) return;
        clients.takeMail();
        readOn(isFirst ? parsed : null);
    }

    /// Takes the input that waits for the reading of other sockets, if there is any.
    void takeInput() {
        if (!isInputWaiting) return;
        isInputWaiting = false;
        readOn(null);
        if (context != null && isAnswered()) outlet.encodeEarly(context);
    }

    /// Passes requests on until all input is used or too much is in progress.
    private void readOn(@Nullable ParsedAhead parsed) {
        try {
            intake.readOn(parsed);
        } catch (ProtocolException wrong) {
            refuse(wrong);
        } catch (RuntimeException bug) {
            fail(bug);
        }
        if (intake.isStopped()) return;
        if (intake.hasQuit()) {
            closeWhenTaken();
            return;
        }
        reportMemory();
        if (intake.isStopped()) return;
        boolean mustWait = memory.mustWait();
        readSocket(intake.isEmpty() && !mustWait);
        if (!isReading) watch();
    }

    private void reportMemory() {
        if (isDismissed) return;
        memory.report(heldBytes(), unsentBytes(), namesBytes());
        if (isStranger) clients.strangers().holds(this, intake.keptBytes() + outlet.waitingBytes());
    }

    /// Checks soon whether the client reads its replies.
    void watch() {
        if (context != null && !outlet.isIdle()) outlet.watch(context, this::isUnhindered);
    }

    /// True if neither this client nor others wait for memory.
    private boolean isUnhindered() {
        return isReading
                && !clients.memory().isFull()
                && !clients.memory().replies().isCrowded();
    }

    /// Starts or stops reading the socket. Netty is called only for a change, which costs an atomic operation.
    private void readSocket(boolean isWanted) {
        ChannelHandlerContext ctx = context;
        if (ctx == null || isReading == isWanted || isFinishing) return;
        isReading = isWanted;
        if (relay == null) ctx.channel().config().setAutoRead(isWanted);
        else relay.read(isWanted);
    }

    /// Continues with input that was held back, if that is allowed now.
    void resume() {
        if (intake.resume() || memory.isWaiting()) readOn(null);
    }

    // ---- From the shard to the socket ----

    @Override
    public User user() {
        return state.user;
    }

    @Override
    public void asksFor(Command command) {
        state.lastCommand = command;
    }

    @Override
    public boolean touchesKeys() {
        return !state().isNotTouching();
    }

    @Override
    public boolean isOrderedByKey() {
        return state.isOrderedByKey();
    }

    @Override
    public boolean isTls() {
        return state.isTls();
    }

    @Override
    public boolean isShown() {
        return clients.monitors().areThere() || clients.guard().audit().isOn();
    }

    @Override
    public void show(int database, byte[][] arguments) {
        clients.monitors().show(database, state.address(), arguments);
    }

    @Override
    public void audit(Command command, byte[][] arguments) {
        clients.guard().audit().began(state.origin(), state.user.name(), command, arguments);
    }

    @Override
    public void reply(Reply reply) {
        if (reply instanceof Reply.Error error) clients.traffic().failed(error.text());
        intake.stopwatch().replied(reply, state.lastCommand);
        if (isFinishing) inputOverSecond = clients.second();
        long bytes = isFinishing || isDismissed ? 0 : outlet.add(reply);
        intake.answered(bytes > 0 ? bytes : ReplySize.of(reply));
        if (bytes > 0) {
            throttle.spend(0, bytes);
            if (isStranger && clients.strangers().hasHadEnough(this, reply)) {
                farewell = new Reply.Closing(Strangers.ENOUGH);
                quit();
            }
            clients.memory().answered(bytes);
            long max = clients.limits().outputBytesMax();
            if (outlet.waitingBytes() > max) closeOverLimit("limits.output-bytes", max);
        }
        throttle.holds(connection.busyCount());
        inbox.replied();
        nearCache.tracker().replied();
        for (Reply message; (message = inbox.next()) != null; ) outlet.add(message);
        listForFlush();
        if (memory.isBehind(unsentBytes())) reportMemory();
    }

    // ---- Messages ----

    /// In RESP2 a client with subscriptions cannot tell replies from messages. So it may send few commands.
    @Override
    public @Nullable Reply refusal(Command command) {
        if (!isOnlySubscriber() || command.is(Trait.FOR_SUBSCRIBERS)) {
            Reply refusal = clients.monitors().refusal(this, command);
            return refusal != null ? refusal : throttle.refusal(command);
        }
        return Reply.error("ERR Can't execute '" + command.name() + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING"
                + " / QUIT / RESET are allowed in this context");
    }

    @Override
    public @Nullable Reply refusalOfSize(Command command, byte[][] arguments) {
        return NameLimits.refusal(this, command, arguments, clients.limits());
    }

    private boolean isOnlySubscriber() {
        return state.protocol() < 3 && subscriber.isSubscribed();
    }

    /// True if the client gets messages that it has not asked for one by one.
    boolean takesMessages() {
        return subscriber.isSubscribed() || clients.monitors().has(this);
    }

    /// True if a client has subscriptions and speaks RESP2.
    public static boolean isOnlySubscriber(Caller caller) {
        return ((Connection) caller).client() instanceof ClientConnection client && client.isOnlySubscriber();
    }

    /// The client's subscriptions.
    public Subscriber subscriber() {
        return subscriber;
    }

    @Override
    public void awaitReply() {
        inbox.awaitReply();
    }

    /// The values that the client keeps, as far as this node knows.
    public NearCache nearCache() {
        return nearCache;
    }

    /// Sends a message that is no reply.
    void push(Reply message) {
        if (intake.isStopped() || isFinishing) return;
        if (!inbox.keeps(message)) outlet.add(message);
        long max = takesMessages()
                ? clients.limits().subscriberBytesMax()
                : clients.limits().outputBytesMax();
        if (outlet.unreadBytes() + inbox.waitingBytes() > max) closeOverLimit("limits.subscriber-bytes", max);
        else listForFlush();
        if (memory.isBehind(unsentBytes())) reportMemory();
    }

    /// True if the client's user may read a key, and so learn its name.
    boolean mayRead(byte[] key) {
        return shard.rights().mayRead(connection, key);
    }

    boolean mayReadAll(List<byte[]> keys) {
        for (byte[] key : keys) if (!mayRead(key)) return false;
        return true;
    }

    /// True if the client's user has any access to a key.
    boolean mayKnow(byte[] key) {
        return shard.rights().accountOf(connection).mayKnow(key, shard.rights().tables());
    }

    private void listForFlush() {
        if (isListedForFlush) return;
        isListedForFlush = true;
        clients.flushAtEndOfTurn(this);
    }

    /// Writes as many waiting replies as the socket takes, then continues to read if that is allowed.
    void flush() {
        isListedForFlush = false;
        if (isFinishing) drain();
        ChannelHandlerContext ctx = context;
        if (ctx == null || !ctx.channel().isActive()) return;
        throttle.holds(connection.busyCount());
        intake.settle();
        if (farewell != null && connection.unansweredCount() == 0) {
            outlet.addLast(farewell);
            farewell = null;
        }
        outlet.writeOn(ctx);
        if (outlet.isClosing()) {
            closeWhenWritten();
            return;
        }
        outlet.overflow(ctx);
        if (!outlet.isIdle() && !outlet.isMoving() && ctx.channel().isWritable()) clients.flushInNextRound(this);
        reportMemory();
        resume();
        boolean isDone = isInputOver && isIdle() && intake.isEmpty();
        if (isDone || isAbandoned() && connection.unansweredCount() == 1) closeWhenWritten();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) listForFlush();
    }

    // ---- The end ----

    /// Executes no requests after the current one, which ends the connection.
    public void quit() {
        intake.quit();
    }

    /// Stops reading. Earlier requests are answered.
    void stopReading() {
        intake.stop();
        memory.leave();
        intake.drop();
        readSocket(false);
    }

    /// The client has closed only its sending side, as `printf ... | nc` does: it gets its replies, then it is
    /// disconnected.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        takeInput();
        if (!(event instanceof ChannelInputShutdownEvent)) return;
        shard.leaves(connection);
        inputIsOver();
    }

    @Override
    public void drop() {
        shard.disconnect(connection);
        closeWhenTaken();
    }

    private void inputIsOver() {
        isInputOver = true;
        inputOverSecond = clients.second();
        listForFlush();
    }

    /// Closes the connection at once.
    public void close() {
        intake.stop();
        isDismissed = true;
        shard.leaves(connection); // channelInactive comes in a later task
        if (isFinishing) finish();
        if (context != null) context.close();
    }

    /// Closes the connection of a stranger, and frees its memory at once.
    void dismiss() {
        stopReading();
        intake.abandon();
        close();
    }

    /// Stops reading, and closes the connection once the client has read the replies to its earlier requests.
    void closeWhenTaken() {
        stopReading();
        inputIsOver();
    }

    /// Closes the connection once everything written has been sent.
    private void closeWhenWritten() {
        stopReading();
        if (context != null) context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /// Stops reading, and closes the connection with an error once earlier requests are answered.
    private void closeWith(String error) {
        farewell = new Reply.Closing(Reply.error(error));
        stopReading();
        listForFlush();
    }

    private void refuse(ProtocolException wrong) {
        clients.disconnections().protocolError(this, wrong);
        if (wrong.isAttack()) close();
        else closeWith(wrong.why());
    }

    /// Closes the connection of a subscriber that may have missed a message. It gets the earlier messages first.
    private void closeAfterGap() {
        if (intake.isStopped()) return;
        clients.disconnections().missedMessage(this);
        closeWhenTaken();
    }

    /// Closes the connection because it exceeds a limit.
    void closeOverLimit(String key, long max) {
        if (intake.isStopped()) return;
        clients.disconnections().overLimit(this, key, max, outlet.waitingBytes());
        close();
        intake.abandon();
        outlet.close();
        memory.report(0, 0, 0); // now, or another client would be disconnected as well
    }

    /// Closes the connection because other clients wait for the memory of its unfinished request, and the client does
    /// not send the rest. It gets an error reply with the reason.
    void closeAsTooSlow() {
        if (intake.isStopped()) return;
        long seconds = clients.limits().inputStallMaxSeconds();
        clients.disconnections().tooSlow(this, seconds);
        closeWith("ERR request of more than " + requestBytes() + " bytes arrived too slowly while others waited for"
                + " memory: see limits.input-stall, " + seconds + " s");
        intake.abandon();
        reportMemory();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        takeInput();
        if (Transport.isLost(cause)) { // the client has disconnected without closing
            shard.leaves(connection);
            ctx.close();
        } else if (cause instanceof RuntimeException bug) {
            fail(bug);
        } else {
            clients.bug(cause);
        }
    }

    /// Handles a bug that affects this client only: it is disconnected, and the others are still served.
    private void fail(RuntimeException bug) {
        NodeLog.bug("client.failed", bug);
        if (intake.isStopped()) return;
        clients.disconnections().internalError();
        close();
    }

    // ---- What commands ask ----

    /// The client's ID in `CLIENT` commands.
    public long id() {
        return connection.id();
    }

    /// Runs a task on this client's shard: at once if that is the caller's, else before the shard takes another
    /// request.
    public void onItsShard(Clients caller, Runnable task) {
        clients.runFor(caller, task);
    }

    /// True if the client is in `MONITOR`.
    public boolean isMonitor() {
        return clients.monitors().has(this);
    }

    /// The client's name, library and other details.
    public ClientState state() {
        return state;
    }

    /// The shard's state of this connection.
    public Connection connection() {
        return connection;
    }

    /// Sets the client's user.
    ///
    /// @param user [User#ANONYMOUS] logs the client out
    public void authenticate(User user) {
        state.user = user;
        intake.trust(isAuthenticated());
        throttle.become(isAuthenticated() ? user.name() : null);
        isStranger = !isAuthenticated() && !intake.isStopped();
        if (isStranger) clients.strangers().add(this, clients.second());
        else clients.strangers().remove(this);
    }

    /// Takes over the login and the protocol of an [EarlyClient].
    void goOnAs(Optional<User> proven, int protocol) {
        if (intake.isStopped()) return;
        state.protocol(protocol);
        outlet.beginWith(protocol);
        proven.filter(user -> !user.equals(state.user)).ifPresent(user -> {
            String refusal = clients.entrance().userRefusal(state.origin(), user);
            if (refusal == null) authenticate(user);
            else closeWith(refusal);
        });
    }

    public boolean isAuthenticated() {
        return !state.user.equals(User.ANONYMOUS);
    }

    /// Sends replies again, regardless of `CLIENT REPLY`.
    public void sendReplies() {
        outlet.sendReplies();
    }

    /// The protocol version of the replies.
    public int protocol() {
        return state.protocol();
    }

    public boolean isClosing() {
        return intake.isStopped();
    }

    /// Size of the unfinished request.
    public long requestBytes() {
        return intake.unfinishedBytes();
    }

    /// Estimated size of the unread replies, in memory and in the client's file.
    public long replyBytes() {
        return outlet.unreadBytes() + outlet.overflowBytes();
    }

    /// True if `CLIENT PAUSE` holds back a request of this client.
    boolean isPaused() {
        return intake.isPaused();
    }

    /// True if a rate holds the client's input back.
    boolean isThrottled() {
        return throttle.isWaiting();
    }

    /// True if no request is in progress and no reply is unsent.
    boolean isIdle() {
        return isAnswered() && outlet.isIdle();
    }

    /// True if the client has closed its sending side while it waits for data or changes. Most such clients are
    /// gone, and what they take is lost.
    private boolean isAbandoned() {
        return isInputOver && !intake.isStopped() && connection.awaitsWrites();
    }

    /// Seconds since the client closed its sending side, if it waits for replicas or data, which may take for ever;
    /// or since its last reply, if it has gone and its requests go on. Else 0.
    long lingeringSeconds() {
        if (isFinishing) return isBusy() ? clients.second() - inputOverSecond : Long.MAX_VALUE;
        Command last = state.lastCommand;
        boolean isWaiting = isAbandoned() || last != null && last.name().startsWith("wait") && !isAnswered();
        return isInputOver && isWaiting && outlet.isIdle() ? clients.second() - inputOverSecond : 0;
    }

    /// Seconds in which the client has neither read a reply nor sent anything, while it has too many unread replies;
    /// else 0.
    long stalledSeconds() {
        boolean isOutputHigh = outlet.overflowBytes() > 0
                || outlet.waitingBytes() > clients.limits().outputPauseBytes();
        return isOutputHigh ? clients.second() - Math.max(outlet.takenSecond(), state.lastReadSecond) : 0;
    }

    /// Seconds for which a client with subscriptions has had too much unread output; else 0. Called once a second.
    long laggingSeconds() {
        long max = clients.configuration().get(Keys.SUBSCRIBER_LAG_BYTES_MAX);
        if (!takesMessages() || replyBytes() <= max) promptSecond = clients.second();
        return clients.second() - promptSecond;
    }

    /// Memory that the client uses.
    long heldBytes() {
        return intake.unreadBytes() + intake.requestBytes() + queuedBytes() + namesBytes() + unsentBytes();
    }

    /// Memory of the unread replies and messages.
    private long unsentBytes() {
        return outlet.waitingBytes() + inbox.waitingBytes();
    }

    /// Memory of the commands since `MULTI`.
    long queuedBytes() {
        return MultiState.queuedBytes(connection);
    }

    /// True if the client's transaction goes on.
    boolean isQueueing() {
        return queuedBytes() > 0 && connection.unansweredCount() == 0;
    }

    /// Memory of the keys and channels that the client watches, awaits, tracks or subscribes to.
    long namesBytes() {
        Request blocked = connection.lacksData() ? connection.parked() : null;
        return MultiState.watchBytes(connection)
                + subscriber.bytes()
                + nearCache.tracker().prefixBytes()
                + (blocked == null ? 0 : NameLimits.bytesOf(blocked.arguments()));
    }

    /// Seconds in which the client has read none of its replies in memory; 0 if they are small or can go to a file.
    long unreadSeconds() {
        boolean isInTheWay = outlet.waitingBytes() > ReplyMemory.TINY_BYTES && !outlet.mayOverflow();
        return isInTheWay ? clients.second() - outlet.takenSecond() : 0;
    }

    /// Total number of bytes received.
    long receivedBytes() {
        return intake.receivedBytes();
    }

    /// True if the client's requests and unread replies are small.
    boolean keepsLittle() {
        return intake.requestBytes() + queuedBytes() + outlet.waitingBytes() <= ClientMemory.SMALL_BYTES;
    }

    /// True if a large request or transaction has arrived only in part.
    boolean isInLargeRequest() {
        return !intake.isStopped() && intake.unfinishedBytes() + queuedBytes() > ClientMemory.SMALL_BYTES;
    }

    /// True if a large request has arrived only in part, and will have more than so many bytes.
    boolean isInRequestAbove(long bytes) {
        return intake.unfinishedBytes() > ClientMemory.SMALL_BYTES && intake.announcedBytes() > bytes;
    }

    /// True if every request that was read is answered.
    boolean isAnswered() {
        return intake.isAnswered();
    }
}
