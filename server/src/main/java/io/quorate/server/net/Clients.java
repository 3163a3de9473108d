package io.quorate.server.net;

import io.netty.channel.EventLoop;
import io.quorate.core.identity.User;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.publish.Exchange;
import io.quorate.core.publish.Subscriptions;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.tracking.Tracking;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.guard.Guard;
import io.quorate.server.log.NodeLog;
import io.quorate.server.resp.Input;
import io.quorate.server.stats.Traffic;
import io.quorate.server.users.Users;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The client connections of one shard's thread, and what they share: limits, memory, and the writes at the end of a
/// turn.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class Clients {
    /// Interval of the check for idle and stalled clients.
    private static final long SWEEP_SECONDS = 1;

    /// Longest time that a client may stay in `WAIT` after it has closed its sending side: it has most likely
    /// disconnected, and a `WAIT` may last for ever.
    private static final long LINGER_SECONDS_MAX = 2;

    private final AllClients node;
    private final int shardNumber;
    private final EventLoop loop;
    private Configuration configuration;
    private ClientLimits limits;
    private final Users users;
    private final Guard guard;
    private final Allowances allowances;
    private final Strangers strangers;
    private final Traffic traffic;
    private final KeyByKey keyByKey = new KeyByKey(System::nanoTime);
    private final Consumer<Throwable> bugs;
    private final Pause pause;
    private final Input input = new Input();
    private final PipelineKeys pipelineKeys = new PipelineKeys();
    private final DirectSend directSend = new DirectSend();
    /// Clients whose input waits until all ready sockets are read.
    private final List<ClientConnection> toTake = new ArrayList<>();

    private final Map<Long, ClientConnection> byId = new LinkedHashMap<>();
    /// Clients with replies to write at the end of this turn, and the spare list that replaces it meanwhile.
    private List<ClientConnection> toFlush = new ArrayList<>();

    private List<ClientConnection> spare = new ArrayList<>();
    private final Exchange exchange = new Exchange();
    private final Tracking tracking;
    private final Monitors monitors = new Monitors(this);
    private Runnable beforeReplies = () -> {};
    private final ClientMemory memory;
    private final Overflow overflow;
    private final Disconnections disconnections;
    /// Seconds since the start: a clock that is free to read.
    private long second;
    private long lastMisuseSecond = -1;
    private boolean isStopping;

    /// Null on a single node.
    private @Nullable AdmissionQueue queue;

    /// @param configuration the settings until [#configure]
    /// @param bugs receives exceptions thrown by requests: the node must then stop
    public Clients(
            AllClients node,
            int shardNumber,
            Configuration configuration,
            Users users,
            Guard guard,
            Traffic traffic,
            Consumer<Throwable> bugs) {
        this.node = node;
        this.shardNumber = shardNumber;
        loop = node.threads().loopOf(shardNumber);
        if (loop instanceof ReadingLoop reading) reading.afterReading(this::takeAll);
        tracking = new Tracking(loop::execute, Rules.ALL);
        this.configuration = configuration;
        this.limits = ClientLimits.of(configuration, shardCount());
        exchange.configureEvents(configuration.get(Keys.KEYSPACE_EVENTS));
        limitTracking(configuration);
        this.users = users;
        users.onRemoval(this::endConnections);
        this.traffic = traffic;
        this.guard = guard;
        allowances = new Allowances(node.allowances, configuration, System::nanoTime, this::afterMillis);
        strangers = new Strangers(traffic, guard.audit());
        this.bugs = bugs;
        this.memory = new ClientMemory(loop, byId.values(), limits, node, this::guarded);
        this.disconnections = new Disconnections(traffic, this::mayLogMisuse);
        this.pause = new Pause(loop, () -> guarded(this::resumeAll));
        this.overflow = new Overflow(
                loop,
                Path.of(configuration.get(Keys.DATA)).resolve("overflow"),
                () -> this.configuration.get(Keys.OVERFLOW_BYTES_MAX) / shardCount(),
                Math.max(1, OpenFiles.ofThisProcess().overflowMax() / shardCount()));
    }

    /// Limits the memory of the shard's replies. To be called before the first client connects.
    public void serve(Shard shard) {
        memory.limit(shard.replyMemory());
    }

    /// Starts the checks for idle and stalled clients.
    public void start() {
        loop.scheduleAtFixedRate(() -> guarded(this::sweep), SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
    }

    /// Has all clients that connect from now on take turns.
    public void admitBy(AdmissionQueue its) {
        queue = its;
        its.refuseAfter(configuration.get(AbuseKeys.OVERLOAD_WAIT));
    }

    /// A new connection's place in the queue; null if there is no queue.
    AdmissionQueue.@Nullable Place place(Runnable resume, LongSupplier unreadBytes) {
        return queue == null ? null : queue.join("", resume, unreadBytes);
    }

    /// Applies a configuration changed by `CONFIG SET`.
    public void configure(Configuration changed) {
        configuration = changed;
        limits = ClientLimits.of(changed, shardCount());
        memory.configure(limits);
        guard.configure(changed);
        allowances.configure(changed);
        if (queue != null) queue.refuseAfter(changed.get(AbuseKeys.OVERLOAD_WAIT));
        limitTracking(changed);
    }

    private void limitTracking(Configuration its) {
        long max = its.get(Keys.TRACKING_KEYS_MAX);
        tracking.keys().limit(max == 0 ? Long.MAX_VALUE : Math.ceilDiv(max, shardCount()));
        tracking.keys().limitBytes(its.get(Keys.CLIENTS_BYTES_MAX) / 2 / shardCount());
    }

    /// Runs a task and reports its exceptions, which the event loop would swallow.
    private void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            bugs.accept(bug);
        }
    }

    // ---- Who is there ----

    /// All clients in the order in which they connected.
    public Collection<ClientConnection> all() {
        return List.copyOf(byId.values());
    }

    /// The client with an ID; null if there is none.
    public @Nullable ClientConnection find(long id) {
        return byId.get(id);
    }

    public int count() {
        return byId.size();
    }

    /// The clients of all shards.
    public AllClients node() {
        return node;
    }

    int shardCount() {
        return node.threads().count();
    }

    /// Runs a task on this shard: at once if the caller is this shard, else as its mail.
    void runFor(Clients caller, Runnable task) {
        if (caller.shardNumber == shardNumber) task.run();
        else post(task);
    }

    /// Runs a task as this shard's mail. Any thread may call.
    void post(Runnable task) {
        node.threads().post(shardNumber, task);
    }

    boolean isOwnThread() {
        return loop.inEventLoop();
    }

    void takeMail() {
        node.threads().takeMail(shardNumber);
    }

    /// Sets a task that runs each time before replies are written.
    public void beforeReplies(Runnable task) {
        beforeReplies = task;
    }

    public KeyByKey keyByKey() {
        return keyByKey;
    }

    public Pause pause() {
        return pause;
    }

    public Traffic traffic() {
        return traffic;
    }

    /// The way of published messages to the clients.
    public Exchange exchange() {
        return exchange;
    }

    /// The keys that clients may keep in caches of their own.
    public Tracking tracking() {
        return tracking;
    }

    /// The clients in `MONITOR`.
    public Monitors monitors() {
        return monitors;
    }

    Subscriptions subscriptions() {
        return exchange.subscriptions();
    }

    /// Accepts no more requests; requests in progress are answered.
    public void stopReading() {
        isStopping = true;
        for (ClientConnection client : all()) client.stopReading();
        exchange.leave();
    }

    /// Disconnects every client once it has read the replies to its requests.
    public void closeAll() {
        for (ClientConnection client : all()) client.closeWhenTaken();
    }

    boolean isStopping() {
        return isStopping;
    }

    /// The limits on the number of connections.
    public Entrance entrance() {
        return new Entrance(this);
    }

    /// Number of clients that have not logged in.
    public int strangerCount() {
        return strangers.count();
    }

    void added(ClientConnection client) {
        byId.put(client.id(), client);
        node.added(client);
        traffic.connected();
    }

    void removed(ClientConnection client) {
        byId.remove(client.id());
        node.removed(client);
        strangers.remove(client);
    }

    // ---- What connections share ----

    /// The current configuration, with the changes by `CONFIG SET`.
    Configuration configuration() {
        return configuration;
    }

    ClientLimits limits() {
        return limits;
    }

    /// True if new clients need no password.
    boolean isOpen() {
        return users.accounts().isOpen();
    }

    public Users users() {
        return users;
    }

    /// The user of a new connection.
    public User firstUser() {
        return isOpen() ? User.DEFAULT : User.ANONYMOUS;
    }

    /// True if `protected-mode` refuses a client with this address.
    boolean keepsOut(SocketAddress address) {
        return users.keepsOthersOut()
                && address instanceof InetSocketAddress inet
                && !inet.getAddress().isLoopbackAddress();
    }

    private void endConnections(Set<String> removedUsers) {
        for (ClientConnection client : all()) {
            if (!removedUsers.contains(client.user().name())) continue;
            client.authenticate(User.ANONYMOUS);
            if (!client.state().isChangingUsers) client.close();
        }
    }

    Guard guard() {
        return guard;
    }

    Allowances allowances() {
        return allowances;
    }

    Strangers strangers() {
        return strangers;
    }

    Input input() {
        return input;
    }

    PipelineKeys pipelineKeys() {
        return pipelineKeys;
    }

    DirectSend directSend() {
        return directSend;
    }

    long second() {
        return second;
    }

    /// True if misuse by a client may be logged now: once a second, so that clients cannot fill the disk.
    public boolean mayLogMisuse() {
        if (lastMisuseSecond == second) return false;
        lastMisuseSecond = second;
        return true;
    }

    ClientMemory memory() {
        return memory;
    }

    Disconnections disconnections() {
        return disconnections;
    }

    Overflow overflow() {
        return overflow;
    }

    /// Number of clients with a request that `CLIENT PAUSE` holds back.
    public int pausedCount() {
        return Math.toIntExact(
                byId.values().stream().filter(ClientConnection::isPaused).count());
    }

    /// Estimated size of unfinished and unanswered requests and of unread replies, of all clients.
    public long heldBytes() {
        return memory.bytes();
    }

    /// Number of clients whose sockets are not read because all clients together use too much memory.
    public int awaitingMemoryCount() {
        return memory.waitingCount();
    }

    void bug(Throwable thrown) {
        bugs.accept(thrown);
    }

    // ---- The end of a turn ----

    /// Has a client's input taken once all ready sockets are read. Requests then run one after the other, with no
    /// system call in between that would push their code out of the processor's caches.
    ///
    /// @return false if the input has to be taken now
    boolean takeAfterReading(ClientConnection client) {
        return loop instanceof ReadingLoop && toTake.add(client);
    }

    private void takeAll() {
        takeMail();
        for (int i = 0; i < toTake.size(); i++) guarded(toTake.get(i)::takeInput);
        toTake.clear();
    }

    /// Writes a client's replies at the end of this turn, together with those of all others.
    void flushAtEndOfTurn(ClientConnection client) {
        if (toFlush.isEmpty()) loop.execute(this::endTurn);
        toFlush.add(client);
    }

    /// Continues a client's writing in the next round of the loop, so that others are served in between.
    void flushInNextRound(ClientConnection client) {
        loop.schedule(() -> guarded(client::flush), 1, TimeUnit.NANOSECONDS);
    }

    /// Runs a task for a client after a delay.
    void afterMillis(long millis, Runnable task) {
        loop.schedule(() -> guarded(task), millis, TimeUnit.MILLISECONDS);
    }

    private void endTurn() {
        guarded(this::flushAll);
    }

    private void flushAll() {
        beforeReplies.run();
        List<ClientConnection> now = toFlush;
        toFlush = spare;
        for (ClientConnection client : now) client.flush();
        now.clear();
        spare = now;
    }

    private void resumeAll() {
        for (ClientConnection client : all()) client.resume();
    }

    // ---- Once a second ----

    private void sweep() {
        second += SWEEP_SECONDS;
        memory.sweep(second);
        allowances.sweep();
        strangers.sweep(second, configuration.get(AbuseKeys.LOGIN_TIMEOUT).toSeconds());
        long idleMax = configuration.get(Keys.TIMEOUT).toSeconds();
        long stallMax = configuration.get(Keys.OUTPUT_STALL_MAX).toSeconds();
        for (ClientConnection client : all()) {
            if (idleMax > 0
                    && client.state().idleSeconds() > idleMax
                    && client.isIdle()
                    && !client.takesMessages()
                    && !client.isThrottled()) {
                traffic.closed(Traffic.Closed.IDLE);
                NodeLog.info(
                        "client.idle",
                        "id",
                        client.id(),
                        "address",
                        client.state().address(),
                        "seconds",
                        idleMax);
                client.close();
            } else if (client.lingeringSeconds() > LINGER_SECONDS_MAX) {
                client.close();
            } else if (client.stalledSeconds() > stallMax) {
                client.closeOverLimit("limits.output-stall", stallMax);
            } else if (client.laggingSeconds() > stallMax) {
                client.closeOverLimit("limits.subscriber-lag-bytes", configuration.get(Keys.SUBSCRIBER_LAG_BYTES_MAX));
            }
        }
    }
}
