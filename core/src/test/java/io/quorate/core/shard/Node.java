package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.standalone.StandaloneTables;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.Division;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A single node's shard, and its clients. The test controls its disk, store and clock.
public final class Node {
    /// Small limits: a few values of one kilobyte fill a segment, and one value fills a batch.
    private static final CommitLogConfig SMALL_LOG = new CommitLogConfig(8192, 1024, 2);
    /// More steps than any test takes. A node that still has tasks after these never comes to rest.
    private static final int STEPS_MAX = 100_000;
    /// Interval of the shard's ticks.
    private static final Duration TICK = Duration.ofMillis(50);

    /// So few rows in one turn that listing a handful of keys takes several turns.
    private static final CommandLimits LIMITS = new CommandLimits(1 << 20, 2, 1 << 20);

    /// No cache, so that rows outside the overlay are always read from the store; room for a few small writes
    /// in the overlay.
    static final ShardConfig CONFIG =
            new ShardConfig(ShardConfig.Durability.FSYNC, 0, 2_000, 1 << 20, Duration.ofSeconds(1));

    /// A client's end of a connection to the node.
    public final class Session {
        final Talker talker = new Talker();
        public final Connection connection = shard.connect(talker);

        /// Sends a request.
        Session say(String line) {
            shard.receive(connection, Talker.words(line));
            return this;
        }

        void leave() {
            shard.disconnect(connection);
        }

        /// All replies until now.
        List<String> heard() {
            return talker.heard;
        }

        /// The last reply.
        String lastHeard() {
            return talker.heard.getLast();
        }
    }

    final HandDisk disk;
    final HandStore store;
    final HandEnv env;
    public final Shard shard;
    final StandaloneTables tables = new StandaloneTables(Division.HASH);
    private final Recovered recovered;

    /// A node that has not replayed its log yet.
    Node(HandDisk disk, HandStore store, HandEnv env, ShardConfig config, Command... more) {
        this(disk, store, env, config, Rules.ALL, more);
    }

    private Node(HandDisk disk, HandStore store, HandEnv env, ShardConfig config, Rules rules, Command... more) {
        this(disk, store, env, config, rules, DataCommands.TYPES, more);
    }

    private Node(
            HandDisk disk,
            HandStore store,
            HandEnv env,
            ShardConfig config,
            Rules rules,
            ValueTypes types,
            Command... more) {
        this.env = env;
        this.disk = disk;
        this.store = store;
        try {
            recovered = Recovery.run(disk, store.applied(Shard.ONLY_PARTITION).lsn(), rules);
        } catch (DamagedLogException e) {
            throw new AssertionError(e);
        }
        List<Command> commands = new ArrayList<>(DataCommands.all(LIMITS, new Encodings(), types));
        commands.add(Lateness.command(LIMITS));
        commands.addAll(List.of(more));
        shard = new Shard(
                env,
                commands,
                store,
                listener -> new CommitLog(disk, SMALL_LOG, recovered, rules, listener),
                config,
                rules,
                (_, _, _, _, _) -> {},
                tables,
                0,
                0);
    }

    /// A new node that serves requests and has nothing left to do.
    static Node serving(ShardConfig config, Command... more) {
        Node node = new Node(new HandDisk(), new HandStore(), new HandEnv(0), config, more);
        node.start();
        node.rest();
        return node;
    }

    static Node serving(ShardConfig config, Rules rules) {
        return new Node(new HandDisk(), new HandStore(), new HandEnv(0), config, rules)
                .start()
                .rest();
    }

    public static Node serving() {
        return serving(CONFIG);
    }

    /// A node that serves the rows of a backup.
    public static Node restored(HandStore backup, ValueTypes types) {
        backup.flush(_ -> {});
        while (backup.step()) {}
        return new Node(new HandDisk(), backup.afterCrash(), new HandEnv(0), CONFIG, Rules.ALL, types)
                .start()
                .rest();
    }

    /// Sends a request, and returns its reply.
    public String ask(String line) {
        Session session = connect().say(line);
        rest();
        return session.lastHeard();
    }

    /// The node after its process was killed, before the replay.
    Node afterKill() {
        return new Node(disk.afterKill(), store.afterCrash(), new HandEnv(env.monotonicNanos()), CONFIG);
    }

    /// The node after a power failure, before the replay.
    Node afterPowerCut() {
        return new Node(disk.afterPowerCut(), store.afterCrash(), new HandEnv(env.monotonicNanos()), CONFIG);
    }

    /// Replays the log, without running any operation of the disk or the store.
    Node start() {
        shard.start(recovered.records(), () -> {});
        return this;
    }

    public Session connect() {
        return new Session();
    }

    /// Sends commands, and waits until they are applied.
    void given(String... lines) {
        Session session = connect();
        for (String line : lines) session.say(line);
        rest();
    }

    /// Ends the turn: the records appended in it are handed to the disk.
    void endTurn() {
        while (env.step()) {}
    }

    /// Completes the pending write to the log, and all earlier operations of the disk.
    void write() {
        disk.stepTo("write");
        disk.step();
    }

    /// Runs all operations that are not held back, and everything that follows from them, without advancing the
    /// clock.
    Node settle() {
        for (int i = 0; i < STEPS_MAX; i++) {
            if (!env.step() && !disk.stepIfAny() && !store.step()) return this;
        }
        throw new AssertionError("never comes to rest");
    }

    /// Advances the clock to the next tick, and runs everything that follows.
    void tick() {
        env.advance(TICK);
        settle();
    }

    /// Advances the clock by two seconds without new requests, so that all writes are applied.
    Node rest() {
        settle();
        for (int i = 0; i < 40; i++) tick();
        return this;
    }

    /// True if an event of this kind was reported.
    boolean hasReported(Class<? extends Event> kind) {
        return env.events.stream().anyMatch(kind::isInstance);
    }

    /// Starts a checkpoint. The list gets its outcome once everything appended so far is durable in the store.
    List<OrderedStore.Outcome> checkpoint() {
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        shard.checkpoint(outcomes::add);
        return outcomes;
    }
}
