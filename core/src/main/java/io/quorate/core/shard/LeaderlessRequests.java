package io.quorate.core.shard;

import io.quorate.core.bulk.Pace;
import io.quorate.core.bulk.Planning;
import io.quorate.core.bulk.Token;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Modified;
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
import io.quorate.core.store.RowKey;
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

/// Carries out requests for tables without leaders, on this node's copy and with the help of the other replicas.
final class LeaderlessRequests {
    /// Most keys that the requests of one connection have under way.
    private static final int OPEN_KEYS_MAX = 1_000;

    /// Stands for the keys of a request that names none.
    private static final RowKey ALL = new RowKey(new byte[0]);

    private final ShardEnv env;
    private final CommandTable commandTable;
    private final Partitions partitions;
    private final ReplyGate gate;
    private final Waiting waiting;
    private final InternalErrors internalErrors;
    private final LeaderlessCommands commands;
    private final Pace bulkPace;
    private final Watermarks watermarks;

    LeaderlessRequests(
            ShardEnv env,
            CommandTable commandTable,
            Partitions partitions,
            LeaderlessCommands commands,
            Watermarks watermarks,
            ReplyGate gate,
            Waiting waiting,
            InternalErrors internalErrors,
            Pace bulkPace) {
        this.bulkPace = bulkPace;
        this.internalErrors = internalErrors;
        this.env = env;
        this.commandTable = commandTable;
        this.partitions = partitions;
        this.gate = gate;
        this.waiting = waiting;
        this.commands = commands;
        this.watermarks = watermarks;
    }

    /// The coordinator for the shard's own work on a copy.
    Coordinator coordinator(LeaderlessPartition copy) {
        return new OnCopy(copy, bug -> env.report(new Event.RequestFailed("expiry without a leader", bug)));
    }

    /// True if the next request of a connection may begin beside those that are under way on tables without leaders: it
    /// is about such tables, too, and names other keys. Else it has to wait, so that it sees their effects.
    boolean mayBegin(Connection connection, byte[][] arguments) {
        if (connection.openKeys.isEmpty()) return true;
        if (connection.openKeys.size() >= OPEN_KEYS_MAX || connection.openKeys.contains(ALL)) return false;
        if (connection.isInTransaction()) return false;
        Command named = commandTable.find(arguments[0]);
        Command command = named == null ? null : CommandTable.resolve(named, arguments);
        if (command == null || Modified.isModifier(command) || !command.accepts(arguments.length)) return false;
        int[] places = command.keyPlaces(arguments);
        if (places.length != 1) return false;
        byte[] key = arguments[places[0]];
        return !connection.openKeys.contains(new RowKey(key)) && partitions.isLeaderless(key);
    }

    /// Carries a request out.
    ///
    /// @param copy carries out requests now
    void begin(Connection connection, Request request, LeaderlessPartition copy) {
        if (Watermarks.isPart(request.command)) {
            closeTime(connection, request, copy);
            return;
        }
        Table table = copy.table().orElseThrow();
        Replication.Quorum options = table.quorum().orElseThrow();
        int r = request.terms.count().map(count -> count.in(table)).orElse(table.replicas(options.r()));
        if (BulkTargets.hasToken(request.command)) {
            r = Planning.replicasToRead(
                    table, Token.decode(request.arguments[2]).isEventual());
        }
        int w = request.terms.count().map(count -> count.in(table)).orElse(table.replicas(options.w()));
        var terms = new LeaderlessCommands.Terms(options.conflict(), r, w);
        var run = new Run(connection, request, copy, r + w > table.placement().n());
        run.begin(terms);
    }

    private void closeTime(Connection connection, Request request, LeaderlessPartition copy) {
        var held = Held.waiting(Reply.OK, false).withoutReceipt();
        gate.answer(connection, held);
        waiting.end(connection, request);
        watermarks.close(
                copy,
                request.arguments,
                reply -> env.schedule(0, () -> {
                    held.replaceWith(reply);
                    gate.deliver(connection);
                }));
    }

    /// One request, from its start to its reply.
    private final class Run {
        private final Connection connection;
        private final Request request;
        private final LeaderlessPartition copy;
        private final boolean seesAll;
        private final Held held;
        private final OnCopy coordinator;
        private final List<RowKey> keys;
        private boolean isBeginning;
        private boolean isAnswered;
        private final long beganNanos = env.monotonicNanos();

        /// @param seesAll whether a read sees every write that was acknowledged before it began
        Run(Connection connection, Request request, LeaderlessPartition copy, boolean seesAll) {
            this.connection = connection;
            this.request = request;
            this.copy = copy;
            this.seesAll = seesAll;
            held = Held.waiting(Reply.OK, request.target.mayWrite());
            coordinator = new OnCopy(copy, this::failed);
            boolean isAboutAll = request.command.keys().isEmpty() || !request.command.accepts(request.arguments.length);
            keys = isAboutAll
                    ? List.of(ALL)
                    : request.command.keysOf(request.arguments).stream()
                            .map(RowKey::new)
                            .toList();
        }

        void begin(LeaderlessCommands.Terms terms) {
            gate.answer(connection, held);
            isBeginning = true;
            connection.openKeys.addAll(keys);
            try {
                internalErrors.guard(request.command, () -> {
                    commands.run(request.arguments, terms, coordinator, this::answer);
                    return true;
                });
            } catch (Refusal refused) {
                answer(refused.reply());
            }
            isBeginning = false;
            waiting.end(connection, request);
        }

        private void answer(Reply reply) {
            if (isAnswered) return;
            isAnswered = true;
            connection.openKeys.removeAll(keys);
            if (reply instanceof Reply.Error(String text)) {
                if (text.startsWith("CONFLICT")) copy.conflicted();
            } else {
                TableFigures figures = copy.figures();
                LatencyBuckets its = request.target.mayWrite() ? figures.writes() : figures.reads();
                its.record(env.monotonicNanos() - beganNanos);
            }
            held.replaceWith(reply);
            held.got(coordinator.receipt(request.target.tables(), seesAll), request.terms.wantsReceipt());
            gate.deliver(connection);
            if (!isBeginning) waiting.goOn(connection);
        }

        /// The command has failed on what the replicas have answered.
        private void failed(Throwable bug) {
            answer(internalErrors.lateReply(request.command, () -> {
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
            copy.replica().read(from, to, rowsMax, wanted, noting(answer));
        }

        @Override
        public void read(List<RowKey> rows, int wanted, Answer<Found> answer) {
            copy.replica().read(rows, wanted, noting(answer));
        }

        @Override
        public <T> void write(Copy.Step<T> step, int wanted, Answer<T> answer) {
            copy.replica().write(step, wanted, noting(answer));
        }

        @Override
        public <T> void change(SortedSet<RowKey> rows, Copy.Step<T> step, int wanted, Answer<T> answer) {
            copy.replica().change(rows, step, wanted, noting(answer));
        }

        private <T> Answer<T> noting(Answer<T> answer) {
            return new Answer<T>() {
                @Override
                public void done(T result, SortedSet<NodeId> answered) {
                    note(answered, () -> answer.done(result, answered));
                }

                @Override
                public void differs(T result, SortedMap<RowKey, Cell> had, SortedSet<NodeId> answered) {
                    note(answered, () -> answer.differs(result, had, answered));
                }

                private void note(SortedSet<NodeId> answered, Runnable next) {
                    replicas.addAll(answered);
                    try {
                        next.run();
                    } catch (RuntimeException | StackOverflowError bug) {
                        failed.accept(bug);
                    }
                }

                @Override
                public void uncertain(String why) {
                    answer.uncertain(why);
                }

                @Override
                public void refused(String why) {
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
