package io.quorate.core.shard.coordinator;

import io.quorate.core.collection.Making;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.txn.Needs;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The [Build]s of one request over several partitions: the present one, and the values of the earlier ones.
final class Builds {
    /// Most times that a [Build] starts again because its keys have changed. Their writers wait during each.
    private static final int RESTARTS_MAX = 8;

    static final Reply RESTARTED = Reply.error("TRYAGAIN keys of this request kept expiring or moving while it"
            + " built a large value: nothing was done (leave keys with a short TTL out of the request)");

    /// The end of an order's pieces.
    enum Outcome {
        BUILT,
        DISK_FULL,
        /// A piece was refused. A whole run finds the reply.
        REFUSED
    }

    /// Callbacks to the request while an order is built.
    ///
    /// @param onPiece runs before each piece
    /// @param fetch fetches missing rows, and then runs the task
    record Steps(Runnable onPiece, BiConsumer<NotResidentException, Runnable> fetch, Consumer<Outcome> onEnd) {}

    private final SpanningRequests owner;
    private final ShardContext shard;
    private final Collection<RowKey> held;

    /// The value that is built in pieces, until it is installed; null if there is none.
    private @Nullable Build build;

    private int restartCount;

    /// The values of that build and of the earlier ones; null once a `MULTI` or a script has to build them whole.
    private @Nullable Prebuilt prebuilt = new Prebuilt();

    /// @param held a view of the rows that the request's attempts hold
    Builds(SpanningRequests owner, ShardContext shard, Collection<RowKey> held) {
        this.owner = owner;
        this.shard = shard;
        this.held = held;
    }

    boolean isUnderWay() {
        return build != null;
    }

    /// True if an attempt has reservations in place of holds.
    boolean isReservedBy(@Nullable Attempt attempt) {
        return build != null && build.attempt().equals(attempt);
    }

    /// See [Build#watchIn].
    void watchIn(RemoteRows last, SortedMap<Integer, Needs> wanted) {
        if (build != null) build.watchIn(last, wanted);
    }

    /// True if the disks of the new value's partition take a piece of this run.
    boolean hasRoom(Transaction run, RemoteRows rows) {
        int home = Objects.requireNonNull(build).home();
        return !run.mayGrow()
                || owner.haveRoom(
                        Collections.singleton(home), rows.terms().demand().ack());
    }

    private Build next(Attempt attempt, RemoteRows rows, Key destination) {
        build = new Build(attempt, rows, held, destination, shard.env().random(), build);
        return build;
    }

    /// Gives up the reservations. The next run begins the command anew.
    void drop() {
        if (build != null) build.abort();
        if (prebuilt != null) prebuilt.clear();
        build = null;
    }

    /// Drops a build whose keys have changed.
    ///
    /// @return false if that has happened too often
    boolean restart() {
        boolean isHopeless = build != null && ++restartCount > RESTARTS_MAX;
        drop();
        return !isHopeless;
    }

    // ---- A single command ----

    @Nullable
    Continuation rest() {
        return build == null ? null : build.rest();
    }

    /// Begins the build of a command.
    ///
    /// @return the step that reserves the keys, and then runs `then`
    Runnable begin(Attempt attempt, RemoteRows rows, Continuation rest, Runnable then) {
        drop();
        Build begun = next(attempt, rows, Objects.requireNonNull(rest.destination()));
        return () -> begun.reserve(() -> {
            begun.offerGeneration();
            then.run();
        });
    }

    /// See [Build#append].
    void append(Execution piece, Continuation left, Runnable then) {
        Objects.requireNonNull(build).append(piece, left, then);
    }

    // ---- A MULTI or a script ----

    @Nullable
    Prebuilt prebuilt() {
        return prebuilt;
    }

    void beginRun() {
        if (prebuilt != null) prebuilt.beginRun();
    }

    /// Begins the build of an order.
    ///
    /// @return the step that reserves the keys, and runs all pieces
    Runnable prebuild(Attempt attempt, RemoteRows rows, Prebuilt.Order order, Steps steps) {
        Build begun = next(attempt, rows, order.key());
        return () -> begun.reserve(() -> runPieces(begun, rows, order, order.making(), steps));
    }

    private void runPieces(Build now, RemoteRows rows, Prebuilt.Order order, Making rest, Steps steps) {
        if (!now.equals(build)) return;
        Prebuilt values = Objects.requireNonNull(prebuilt);
        steps.onPiece().run();
        if (!hasRoom(order.run(), rows)) {
            steps.onEnd().accept(Outcome.DISK_FULL);
            return;
        }
        try {
            now.runPiece(order, rest, progress -> {
                Making left = progress.rest();
                if (left != null) {
                    runPieces(now, rows, order, left, steps);
                    return;
                }
                values.keep(new Prebuilt.Value(order.inputs(), progress.made()));
                steps.onEnd().accept(Outcome.BUILT);
            });
        } catch (NotResidentException missing) {
            steps.fetch().accept(missing, () -> runPieces(now, rows, order, rest, steps));
        } catch (Refusal | TooLargeException _) {
            steps.onEnd().accept(Outcome.REFUSED);
        }
    }

    /// Has all later runs build their values whole.
    void stopPrebuilding() {
        drop();
        prebuilt = null;
    }
}
