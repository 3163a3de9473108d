package io.quorate.core.shard.session;

import io.quorate.core.command.Refusal;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The consistency of a connection: the level that it asks for, and what it has written and seen.
public final class SessionState {
    private static final Tag<SessionState> STATE = new Tag<>();
    /// Consistency level of commands that name none; empty for that of each key's table.
    Optional<ReadLevel> level = Optional.empty();
    /// Receipt of the last answered command about keys; null if that command was refused.
    @Nullable
    Receipt receipt;
    /// The positions that the client has written and seen; null if another node keeps them.
    final @Nullable ClientSession session;

    private final boolean isNode;
    private final OwnWrites writes;
    private final UnseenWrites unseen;
    private final AwayCounts away = new AwayCounts();
    private boolean readsCopies;

    private SessionState(
            Connection connection, @Nullable ClientSession session, OwnWrites writes, UnseenWrites unseen) {
        this.unseen = unseen;
        this.writes = writes;
        this.session = session;
        isNode = connection.isNode();
    }

    /// Gives a new connection its state.
    public static void begin(Connection connection, ShardContext shard) {
        var session = connection.isNode()
                ? null
                : new ClientSession(shard.partitions(), connection::heldCount, shard.rules());
        connection.state(
                STATE, () -> new SessionState(connection, session, new OwnWrites(), new UnseenWrites(shard.env())));
    }

    /// Gives its state to a connection that reads for this one: the client sees what its reader sees.
    public void shareWith(Connection reader) {
        reader.state(STATE, () -> new SessionState(reader, session, new OwnWrites(), unseen));
    }

    /// Gives its session and its writes to a connection that carries requests out again for this one.
    public void lendTo(Connection standIn) {
        standIn.state(STATE, () -> new SessionState(standIn, session, writes, unseen));
    }

    /// Sets the level of later commands that name none.
    public void askFor(Optional<ReadLevel> usual) {
        level = usual;
    }

    /// The state of a connection.
    public static SessionState of(Connection connection) {
        return Objects.requireNonNull(connection.find(STATE));
    }

    // ---- The level ----

    /// The level that `CONSISTENCY` has chosen; empty for that of each key's table.
    public Optional<ReadLevel> level() {
        return level;
    }

    /// The level of a request; empty for that of its keys' tables. `AFTER` asks for `causal` at least, unless another
    /// node has added it: that node names the level itself.
    public static Optional<ReadLevel> levelOf(Request request) {
        ReadLevel given = request.options().find(LevelCommands.LEVEL);
        if (hasToken(request) && !request.connection().isNode()) {
            return Optional.of(given == ReadLevel.LINEARIZABLE ? given : ReadLevel.CAUSAL);
        }
        return given == null ? of(request.connection()).level : Optional.of(given);
    }

    /// True for a request under `AFTER`.
    public static boolean hasToken(Request request) {
        return request.options().find(SessionCommands.TOKEN) != null;
    }

    /// True if a request depends on its session, whatever the tables of its keys say.
    public static boolean asksForCausal(Request request) {
        return hasToken(request) && !SessionCommands.namesWrite(request)
                || levelOf(request).orElse(null) == ReadLevel.CAUSAL;
    }

    /// Sets whether replicas that do not lead may answer reads, as `READONLY` asks.
    public void readCopies(boolean mayRead) {
        readsCopies = mayRead;
    }

    /// True if replicas that do not lead may answer reads.
    public boolean readsCopies() {
        return readsCopies;
    }

    /// True if a read of a key returns its newest value, and the leader of the key names each change.
    public boolean readsNewest(Partitions partitions, byte[] key) {
        if (partitions.isAlone()) return true;
        try {
            Table table = partitions.tableOf(key);
            return table.quorum().isEmpty() && !readsCopies && level.orElse(table.read()) == ReadLevel.LINEARIZABLE;
        } catch (Refusal _) {
            return true; // the table is being created, moved or dropped: the read will be refused
        }
    }

    // ---- Written and seen ----

    /// Receipt of the last answered command about keys; empty if that command was refused.
    public Optional<Receipt> receipt() {
        return Optional.ofNullable(receipt);
    }

    /// The positions that the client has written and seen; null if another node keeps them.
    @Nullable
    public ClientSession session() {
        return session;
    }

    /// The writes that `WAIT` waits for.
    public OwnWrites writes() {
        return writes;
    }

    /// The writes that eventual reads have to see.
    public UnseenWrites unseen() {
        return unseen;
    }

    /// The requests whose positions the session still lacks.
    public AwayCounts away() {
        return away;
    }

    /// Takes note of what a request has written, unless another node sent it: that node keeps the notes for its
    /// own clients.
    ///
    /// @param got null if there is no receipt
    /// @param isSynced whether the tables ask for more than that a write is handed to the operating system
    public void wrote(int partition, @Nullable Receipt got, boolean isSynced, boolean mayWrite) {
        if (got == null || isNode) return;
        writes.note(partition, got, isSynced);
        unseen.note(partition, got, mayWrite);
    }

    /// Takes note of one partition of a transaction over several, unless another node has sent that.
    ///
    /// @param isCommitted false if a failover may cut the position off
    public void saw(int partition, Receipt got, boolean isCommitted, boolean mayWrite) {
        if (isNode || session == null) return;
        writes.note(partition, got, true);
        if (mayWrite) unseen.note(partition, got, true);
        session.saw(partition, got, isCommitted, null);
    }

    /// Forgets the level, the session and the last receipt.
    public void reset() {
        if (session != null) session.reset();
        level = Optional.empty();
        readsCopies = false;
        receipt = null;
    }
}
