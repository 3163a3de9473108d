package io.quorate.core.shard;

import io.quorate.core.bulk.Pace;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Modified;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.command.ScatterPlan;
import io.quorate.core.identity.User;
import io.quorate.core.table.ReadLevel;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Takes the requests of clients, those of one connection in order, and decides what happens to each.
///
/// A request is refused, queued for a transaction, answered at once, split over several partitions
/// ([ScatterGather]), or carried out by one partition ([Attempts]). While a request waits ([Waiting]), those behind
/// it on its connection do not begin.
final class Requests {
    private final ShardEnv env;
    private final CommandTable commands;
    private final Admission admission;
    private final TransactionCommands transactionCommands;
    private final Targets targets;
    private final ScatterGather scatterGather;
    private final Attempts attempts;
    private final Waiting waiting;
    private final LongScript longScript;
    private final ReplyGate gate;
    private final InternalErrors internalErrors;
    private final LeaderlessRequests leaderless;
    private final Exhibition exhibition;
    private final CausalRequests causal;
    private final FirstUses firstUses;
    private final Pace bulkPace;

    Requests(
            ShardEnv env,
            CommandTable commands,
            Admission admission,
            TransactionCommands transactionCommands,
            Targets targets,
            ScatterGather scatterGather,
            Attempts attempts,
            Waiting waiting,
            LongScript longScript,
            ReplyGate gate,
            InternalErrors internalErrors,
            LeaderlessRequests leaderless,
            CausalRequests causal,
            FirstUses firstUses,
            Pace bulkPace) {
        this.firstUses = firstUses;
        this.causal = causal;
        this.bulkPace = bulkPace;
        this.leaderless = leaderless;
        exhibition = new Exhibition(transactionCommands);
        this.env = env;
        this.commands = commands;
        this.admission = admission;
        this.transactionCommands = transactionCommands;
        this.targets = targets;
        this.scatterGather = scatterGather;
        this.attempts = attempts;
        this.waiting = waiting;
        this.longScript = longScript;
        this.gate = gate;
        this.internalErrors = internalErrors;
    }

    // ---- The order of a connection ----

    /// Takes a request, which runs after the earlier requests of its connection.
    ///
    /// @param partition the partition of a request from another node that names no key
    /// @param epoch the only epoch in which the request may be carried out; 0 for any
    void receive(Connection connection, byte[][] arguments, int partition, long epoch) {
        if (connection.isClosed()) return;
        // A client may send a request from inside a reply: the connection does not wait any more, but earlier
        // requests have not begun yet.
        if (connection.isBusy() || !connection.incoming.isEmpty() || !leaderless.mayBegin(connection, arguments)) {
            connection.incoming.add(new Connection.Incoming(arguments, partition, epoch));
        } else {
            begin(connection, arguments, partition, epoch);
        }
    }

    /// Starts the next requests of a connection, until one of them has to wait.
    void goOn(Connection connection) {
        while (!connection.isBusy() && !connection.isClosed()) {
            Connection.Incoming next = connection.incoming.peek();
            if (next == null || !leaderless.mayBegin(connection, next.arguments())) return;
            connection.incoming.remove();
            connection.lookedAheadCount = Math.max(0, connection.lookedAheadCount - 1);
            begin(connection, next.arguments(), next.partition(), next.epoch());
        }
    }

    private void begin(Connection connection, byte[][] request, int partition, long epoch) {
        // As InternalErrors#passOn, but every request comes by here: no object, and fewer calls for the JIT to inline.
        try {
            waiting.serveKeys(); // a client may send a request from inside the reply to a write
            if (connection.isBusy()) {
                // The request of another node's client that has waited for data runs now, and has to wait again.
                connection.incoming.addFirst(new Connection.Incoming(request, partition, epoch));
                return;
            }
            beginGuarded(connection, request, partition, epoch);
        } catch (RuntimeException | StackOverflowError broken) {
            internalErrors.pass(broken);
            throw broken;
        }
    }

    // ---- The decision ----

    private void beginGuarded(Connection connection, byte[][] received, int partition, long epoch) {
        if (connection.isBroken()) {
            gate.answer(connection, Forwarding.refusedBehindAnother());
            return;
        }
        byte[][] request = received;
        int database = connection.database();
        if (connection.kind() == Connection.Kind.REMOTE) {
            connection.ticket = Ticket.of(received);
            if (connection.ticket != null) request = Ticket.without(received);
            database = Databases.of(request);
            request = Databases.without(request);
        }
        Command first = commands.find(request[0]);
        if (first == null || !Modified.isModifier(first)) {
            begin(connection, request, RequestOptions.USUAL.in(database), partition, epoch);
            return;
        }
        Modified modified;
        try {
            byte[][] whole = request;
            modified = internalErrors.guard(first, () -> admission.modified(connection, whole));
        } catch (Refusal refused) {
            refuse(connection, Modified.behind(commands, request), refused.reply());
            return;
        }
        begin(connection, modified.arguments(), modified.terms().in(database), partition, epoch);
    }

    private void begin(Connection connection, byte[][] arguments, RequestOptions terms, int partition, long epoch) {
        Command named = commands.find(arguments[0]);
        Command command = named == null ? null : CommandTable.resolve(named, arguments);
        if (command == null || Watermarks.isPart(command) && connection.kind() != Connection.Kind.REMOTE) {
            refuse(connection, null, UnknownCommand.reply(arguments));
            return;
        }
        if (ReplicaCounts.isQuestion(command)) {
            Reply answer = connection.kind() == Connection.Kind.REMOTE
                    ? ReplicaCounts.answer(targets.logOf(partition, command), arguments)
                    : UnknownCommand.reply(arguments);
            gate.answer(connection, Held.released(answer));
            return;
        }
        if (Waiting.isEnd(command)) {
            endWait(connection, command, arguments, terms, partition, epoch);
            return;
        }
        Reply refusal = admission.refusal(connection, command, arguments, terms);
        if (refusal != null) {
            refuse(connection, command, refusal);
            return;
        }
        if (LevelCommands.isReceipt(command)) {
            gate.answer(connection, Held.receiptOfTheLast());
            return;
        }
        if (SessionCommands.isSession(command) && arguments.length == 1) {
            gate.answer(connection, Held.sessionToken());
            return;
        }
        // The large values that a bulk reader fetches one by one do not make the node busy.
        if (command.keys().isEmpty()) connection.readsInBulk |= BulkTargets.hasToken(command);
        else if (!connection.readsInBulk) bulkPace.onRequest();
        ScatterPlan course;
        Target target = null;
        boolean isCausal;
        try {
            causal.admit(connection, terms);
            course = terms.needOnePartition() ? null : courseOf(connection, command, arguments, terms);
            if (course == null) target = targets.find(connection, command, arguments, terms, partition);
            isCausal = target == null ? causal.isCausalSplit(connection, command, arguments, terms) : target.isCausal();
        } catch (Refusal elsewhere) {
            if (firstUses.isWorthWaiting(elsewhere.reply())) {
                env.schedule(
                        FirstUses.PAUSE_NANOS,
                        causal.pause(connection, again(connection, arguments, terms, partition, epoch)));
            } else {
                refuse(connection, command, elsewhere.reply());
            }
            return;
        }
        Reply busy = target == null ? null : longScript.refusal(target, command);
        if (busy != null) {
            refuse(connection, command, busy);
            return;
        }
        if (course == null && connection.queue != null && !command.is(Command.Flag.UNQUEUED)) {
            boolean isNamed = connection.kind() == Connection.Kind.REMOTE;
            int database = isNamed ? terms.database() : connection.queue.database();
            enqueue(connection, connection.queue, command, arguments, terms.in(database));
            return;
        }
        Reply moved = target == null ? null : Targets.misdirected(target, partition);
        if (moved != null) {
            refuse(connection, command, moved);
            return;
        }
        if (isCausal || SessionCommands.isSession(command)) {
            Runnable again = again(connection, arguments, terms, partition, epoch);
            boolean waits = isCausal && target != null
                    ? causal.awaits(connection, target, again)
                    : causal.awaitsEarlier(connection, again);
            if (waits) return;
        }
        boolean isShown = connection.client().isShown();
        if (isShown) exhibition.before(connection, command, arguments, terms.database());
        if (course != null) {
            split(connection, course, command, terms, isCausal);
        } else if (target != null) {
            attempts.begin(connection, request(connection, command, arguments, terms, target, epoch));
        }
        if (isShown) exhibition.after(connection, command, arguments);
    }

    /// Begins a request anew after a pause.
    private Runnable again(Connection connection, byte[][] arguments, RequestOptions terms, int partition, long epoch) {
        return () -> internalErrors.passOn(() -> {
            begin(connection, arguments, terms, partition, epoch);
            return true;
        });
    }

    private Request request(
            Connection connection,
            Command command,
            byte[][] arguments,
            RequestOptions terms,
            Target target,
            long epoch) {
        var request = new Request(command, arguments, terms, target, env.random(), epoch);
        request.ticket = connection.ticket;
        request.mayBeDone = request.ticket != null && request.ticket.isAgain();
        return request;
    }

    /// Ends the wait of another node's client. If this node does not know the wait, an earlier leader may have carried
    /// the request out: then the answer is its reply.
    private void endWait(
            Connection connection, Command end, byte[][] arguments, RequestOptions terms, int partition, long epoch) {
        boolean isNode = connection.kind() == Connection.Kind.REMOTE;
        Ticket ticket = connection.ticket;
        boolean isKnown = ticket == null || waiting.hasPromised(connection, ticket);
        if (isNode) waiting.forgetPromise(connection);
        if (!isNode || isKnown) {
            gate.answer(connection, Held.released(isNode ? Reply.OK : UnknownCommand.reply(arguments)));
            return;
        }
        Target target = targets.find(connection, end, arguments, terms, partition);
        Request request = request(connection, end, arguments, terms, target, epoch);
        request.mayBeDone = true;
        attempts.begin(connection, request);
    }

    /// Answers a request that does not run. A refused `EXEC` ends its transaction; any other refused command
    /// keeps the transaction from being carried out.
    ///
    /// @param command null if no command has the name that was sent
    private void refuse(Connection connection, @Nullable Command command, Reply reply) {
        transactionCommands.spoil(connection, command);
        gate.answer(connection, Held.released(reply));
    }

    private void enqueue(
            Connection connection, Queue queue, Command command, byte[][] arguments, RequestOptions terms) {
        if (queue.isAborted() || queue.add(command, arguments, terms.database(), terms.guards())) {
            gate.answer(connection, Held.released(Reply.QUEUED));
        } else {
            queue.abort();
            gate.answer(
                    connection,
                    Held.released(Reply.error(
                            "ERR transaction is larger than " + Queue.BYTES_MAX + " bytes, use smaller ones")));
        }
    }

    // ---- Commands over several partitions ----

    private @Nullable ScatterPlan courseOf(
            Connection connection, Command command, byte[][] arguments, RequestOptions terms) {
        return internalErrors.<@Nullable ScatterPlan>guard(
                command, () -> scatterGather.courseOf(connection, command, arguments, terms.database()));
    }

    private void split(
            Connection connection, ScatterPlan course, Command command, RequestOptions terms, boolean isCausal) {
        Optional<ReadLevel> level = isCausal ? connection.levelOf(terms) : terms.level();
        ScatterGather.Copies copies =
                (user, number, request, then) -> readCopy(connection, user, number, request, then);
        var manner = new ScatterGather.Manner(command, terms, level, usualLevel(connection, command), isCausal, copies);
        Reply.Later later = scatterGather.carryOut(connection, course, manner);
        if (later == null) return;
        waiting.awaitReply(connection, Waiting.Reason.PARTS, later, () -> {
            Held held = Held.released(later.reply());
            gate.answer(connection, isCausal ? held.withoutReceipt() : held);
        });
    }

    /// The level of the connection, which applies to reads of keys only; empty for that of the keys' tables.
    private static Optional<ReadLevel> usualLevel(Connection connection, Command command) {
        boolean isRead = !command.keys().isEmpty() && !command.mayWrite();
        return isRead ? connection.level : Optional.empty();
    }

    /// Has this node's copy of a partition answer a read at level `eventual` or `causal`, whichever node leads.
    ///
    /// @param then receives the reply; empty if this node has no copy that may be shown
    private void readCopy(
            Connection client, User user, int partition, byte[][] request, Consumer<Optional<Reply>> then) {
        var reader = new Connection(0, Connection.Kind.REMOTE, new CopyReader(user, then));
        reader.session = client.session; // the client sees what its reader sees
        receive(reader, request, partition, 0);
    }
}
