package io.quorate.core.shard.leaderless;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.bulk.Pace;
import io.quorate.core.bulk.Planning;
import io.quorate.core.bulk.Token;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Count;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.leaderless.Coordinator;
import io.quorate.core.leaderless.LeaderlessCommands;
import io.quorate.core.log.Position;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.Found;
import io.quorate.core.shard.bulk.BulkRequests;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.shard.watermark.Watermarks;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableFigures;
import io.quorate.core.time.HybridTime;
import io.quorate.core.time.LatencyBuckets;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Carries out requests for tables without leaders, on this node's copy and with the help of the other replicas.
public final class LeaderlessRequests {
    /// The keys of a connection's requests that are under way: see [#mayBegin].
    private static final Tag<SortedSet<RowKey>> OPEN_KEYS = new Tag<>();
    /// Most keys that the requests of one connection have under way.
    private static final int OPEN_KEYS_MAX = 1_000;

    private static final Reply NO_TRANSACTION =
            Reply.error("ERR the table has no leaders, and this prefix needs one: use a table with replication=log");
    private static final Reply NOT_LOCAL = Reply.error(
            "TRYAGAIN nothing was done: no replica in this region serves these keys, and local_quorum needs a majority of them (use AT one or quorum)");

    /// Stands for the keys of a request that names none.
    private static final RowKey ALL = new RowKey(new byte[0]);

    private final ShardContext shard;
    private final ShardEnv env;
    private final CommandTable commandTable;
    private final Forwarding forwarding;
    private final Watermarks watermarks;
    private final Pace bulkPace;
    private final Backpressure backpressure;
    private final LeaderlessCommands commands;
    private final LeaderlessSweep sweep;
    private final ReadRoom room;

    public LeaderlessRequests(
            ShardContext shard,
            PartitionContext storage,
            CommandTable commandTable,
            Forwarding forwarding,
            Watermarks watermarks,
            Pace bulkPace) {
        this.shard = shard;
        this.commandTable = commandTable;
        this.forwarding = forwarding;
        this.watermarks = watermarks;
        this.bulkPace = bulkPace;
        env = shard.env();
        room = new ReadRoom(shard.gate().memory());
        backpressure = storage.backpressure();
        RowMemory memory = storage.memory();
        commands = new LeaderlessCommands(
                commandTable, memory.readBytesMax(), memory.writeBytesMax(), storage.witnesses());
        sweep = new LeaderlessSweep(env, shard.partitions(), commands, this::coordinator);
    }

    /// Does the next step of the removal of expired keys.
    public void tick() {
        sweep.tick();
    }

    /// The coordinator for the shard's own work on a copy.
    private Coordinator coordinator(LeaderlessPartition copy) {
        return new OnCopy(copy, bug -> env.report(new Event.RequestFailed("expiry without a leader", bug)));
    }

    /// True if the next request of a connection may begin beside those that are under way on tables without leaders: it
    /// is about such tables, too, and names other keys. Else it has to wait, so that it sees their effects.
    public boolean mayBegin(Connection connection, byte[][] arguments) {
        SortedSet<RowKey> open = connection.find(OPEN_KEYS);
        if (open == null || open.isEmpty()) return true;
        if (open.size() >= OPEN_KEYS_MAX || open.contains(ALL)) return false;
        if (MultiState.isOpen(connection)) return false;
        Command named = commandTable.find(arguments[0]);
        Command command = named == null ? null : CommandTable.resolve(named, arguments);
        if (command == null || command.is(Command.Flag.PREFIX) || !command.accepts(arguments.length)) return false;
        int[] places = command.keyPlaces(arguments);
        if (places.length != 1) return false;
        byte[] key = arguments[places[0]];
        return !open.contains(new RowKey(key)) && shard.partitions().isLeaderless(key);
    }

    /// Carries a request out if its table is leaderless.
    public Verdict execute(Request request) {
        LeaderlessPartition copy = LeaderlessPartition.of(request.target().partition());
        if (copy == null) return CONTINUE;
        if (request.options().has(Prefix::isForwarded)) return new Verdict.Refuse(NO_TRANSACTION);
        boolean isLocal = request.connection()
                .client()
                .origin()
                .map(origin -> copy.distances().isLocal(origin.node()))
                .orElse(true);
        if (!isLocal && request.options().find(LevelCommands.COUNT) == Count.LOCAL_QUORUM)
            return new Verdict.Refuse(NOT_LOCAL);
        Reply refusal = request.target().mayWrite() ? copy.writeRefusal() : null;
        if (refusal != null) return forwarding.pass(request, refusal);
        if (Watermarks.isPart(request.command())) {
            closeTime(request, copy);
            return TAKEN;
        }
        if (backpressure.disks().isLeftBehind(request.target().number()))
            return forwarding.pass(request, Backpressure.DISK_FULL);
        return begin(request, copy);
    }

    private Verdict begin(Request request, LeaderlessPartition copy) {
        Count count = request.options().find(LevelCommands.COUNT);
        Table table = copy.table().orElseThrow();
        Replication.Quorum options = table.quorum().orElseThrow();
        int r = count == null ? table.replicas(options.r()) : count.in(table);
        if (BulkRequests.hasToken(request.command())) {
            r = Planning.replicasToRead(
                    table, Token.decode(request.arguments()[2]).isEventual());
        }
        int w = count == null ? table.replicas(options.w()) : count.in(table);
        if (request.command().is(Command.Flag.DENYOOM)
                && !backpressure.disks().haveRoom(request.target().number(), w))
            return new Verdict.Refuse(Backpressure.DISK_FULL);
        var terms = new LeaderlessCommands.Terms(options.conflict(), r, w);
        var run = new Run(
                request,
                copy,
                r != Replication.Quorum.LOCAL && r + w > table.placement().n());
        run.begin(terms);
        return TAKEN;
    }

    private void closeTime(Request request, LeaderlessPartition copy) {
        Connection connection = request.connection();
        var held = PendingReply.waiting(Reply.OK, false).withoutReceipt();
        shard.gate().answer(connection, held);
        shard.scheduler().release(request);
        watermarks.close(
                copy.replica(),
                request.target().number(),
                request.arguments(),
                reply -> env.schedule(0, () -> {
                    held.replaceWith(reply);
                    shard.gate().deliver(connection);
                }));
    }

    /// One request, from its start to its reply.
    private final class Run {
        private final Connection connection;
        private final Request request;
        private final LeaderlessPartition copy;
        private final boolean seesAll;
        private final PendingReply held;
        private final OnCopy coordinator;
        private final List<RowKey> keys;
        private boolean isBeginning;
        private boolean isAnswered;
        private final long beganNanos = env.monotonicNanos();

        /// @param seesAll whether a read sees every write that was acknowledged before it began
        Run(Request request, LeaderlessPartition copy, boolean seesAll) {
            connection = request.connection();
            this.request = request;
            this.copy = copy;
            this.seesAll = seesAll;
            held = PendingReply.waiting(Reply.OK, request.target().mayWrite());
            coordinator = new OnCopy(copy, this::failed);
            boolean isAboutAll =
                    request.command().keys().isEmpty() || !request.command().accepts(request.arguments().length);
            keys = isAboutAll
                    ? List.of(ALL)
                    : request.command().keysOf(request.arguments()).stream()
                            .map(RowKey::new)
                            .toList();
        }

        void begin(LeaderlessCommands.Terms terms) {
            shard.gate().answer(connection, held);
            isBeginning = true;
            connection.state(OPEN_KEYS, TreeSet::new).addAll(keys);
            try {
                shard.errors().guard(request.command(), () -> {
                    commands.run(request.arguments(), terms, coordinator, this::answer);
                    return true;
                });
            } catch (Refusal refused) {
                answer(refused.reply());
            }
            isBeginning = false;
            shard.scheduler().release(request);
        }

        private void answer(Reply reply) {
            if (isAnswered) return;
            isAnswered = true;
            connection.state(OPEN_KEYS, TreeSet::new).removeAll(keys);
            if (reply instanceof Reply.Error(String text)) {
                if (text.startsWith("CONFLICT")) copy.conflicted();
            } else {
                TableFigures figures = copy.figures();
                LatencyBuckets its = request.target().mayWrite() ? figures.writes() : figures.reads();
                its.record(env.monotonicNanos() - beganNanos);
            }
            held.replaceWith(reply);
            held.got(coordinator.receipt(request.target().tables(), seesAll), Receipts.isWanted(request));
            shard.gate().deliver(connection);
            if (!isBeginning) shard.scheduler().goOn(connection);
        }

        /// The command has failed on what the replicas have answered.
        private void failed(Throwable bug) {
            answer(shard.errors().lateReply(request.command(), () -> {
                throw new IllegalStateException(bug);
            }));
        }
    }

    /// Notes which replicas have answered one request.
    private final class OnCopy implements Coordinator {
        private final LeaderlessPartition copy;
        private final Consumer<Throwable> failed;
        private final SortedSet<NodeId> replicas = new TreeSet<>();

        OnCopy(LeaderlessPartition copy, Consumer<Throwable> failed) {
            this.copy = copy;
            this.failed = failed;
        }

        Receipt receipt(String tables, boolean seesAll) {
            return new Receipt(
                    tables,
                    ReadLevel.EVENTUAL,
                    new Position(LeaderlessLog.EPOCH, copy.partition().rows().newestLsn()),
                    seesAll ? OptionalLong.of(0) : OptionalLong.empty(),
                    copy.node(),
                    List.copyOf(replicas));
        }

        @Override
        public void read(RowKey from, RowKey to, int rowsMax, int wanted, Answer<Found> answer) {
            room.begin(
                    copy.partition(),
                    ReadRoom.bytesOf(from, to, rowsMax),
                    over -> copy.replica().read(from, to, rowsMax, wanted, noting(answer, over::with)),
                    answer::refused);
        }

        @Override
        public void read(List<RowKey> rows, int wanted, Answer<Found> answer) {
            room.begin(
                    copy.partition(),
                    ReadRoom.bytesOf(rows),
                    over -> copy.replica().read(rows, wanted, noting(answer, over::with)),
                    answer::refused);
        }

        @Override
        public <T> void write(Copy.Step<T> step, int wanted, Answer<T> answer) {
            copy.replica().write(step, wanted, noting(answer, _ -> {}));
        }

        @Override
        public <T> void change(SortedSet<RowKey> rows, Copy.Step<T> step, int wanted, Answer<T> answer) {
            copy.replica().change(rows, step, wanted, noting(answer, _ -> {}));
        }

        /// @param over runs before any outcome, with the result if there is one
        private <T> Answer<T> noting(Answer<T> answer, Consumer<@Nullable T> over) {
            return new Answer<T>() {
                @Override
                public void done(T result, SortedSet<NodeId> answered) {
                    note(result, answered, () -> answer.done(result, answered));
                }

                @Override
                public void differs(T result, SortedMap<RowKey, Cell> had, SortedSet<NodeId> answered) {
                    note(result, answered, () -> answer.differs(result, had, answered));
                }

                private void note(T result, SortedSet<NodeId> answered, Runnable next) {
                    over.accept(result);
                    replicas.addAll(answered);
                    try {
                        next.run();
                    } catch (RuntimeException | StackOverflowError bug) {
                        failed.accept(bug);
                    }
                }

                @Override
                public void uncertain(String why) {
                    over.accept(null);
                    answer.uncertain(why);
                }

                @Override
                public void refused(String why) {
                    over.accept(null);
                    answer.refused(why);
                }
            };
        }

        @Override
        public void siblingRefused() {
            copy.siblingRefused();
        }

        @Override
        public int keysOfPage(int askedCount) {
            return bulkPace.keysOfShortPage(askedCount);
        }

        @Override
        public long pauseAfterPage(int keyCount) {
            return bulkPace.afterPage(keyCount);
        }

        @Override
        public Edits edits() {
            return copy.edits();
        }

        @Override
        public long now() {
            return HybridTime.of(env.wallMillis(), 0);
        }

        @Override
        public void later(Runnable task) {
            env.schedule(0, task);
        }
    }
}
