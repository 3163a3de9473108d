package io.quorate.core.node.metadata;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.Snapshots;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The state of `system`, which is the cluster's metadata: on this node's disk, and in snapshots.
///
/// Since its size is bounded, the store keeps it in the partition's mark, and a snapshot is gathered in memory. Format:
/// `| coverage | metadata |`.
final class SystemState implements Snapshots {
    /// Metadata, and the part of the log that it results from.
    record Kept(Coverage coverage, Metadata metadata) {
        static final Kept NOTHING = new Kept(Coverage.NOTHING, Metadata.EMPTY);

        static Kept decode(byte[] bytes) {
            if (bytes.length == 0) return NOTHING;
            var source = new ByteSource(bytes);
            return new Kept(Coverage.decode(source), Metadata.decode(source));
        }

        byte[] encode() {
            var sink = sinkFor(metadata);
            coverage.encode(sink);
            metadata.encode(sink);
            return sink.toByteArray();
        }
    }

    /// The partition that the state belongs to.
    interface Owner {
        /// The current state.
        Kept now();

        /// Stops applying entries until [#became].
        void suspend();

        /// Another state has replaced the current one.
        void became(Kept kept);

        /// The store has answered.
        void progressed();
    }

    private static final int PARTITION = PartitionId.SYSTEM.code();
    private static final int BYTES = 1_024;
    /// Delay before a write that the store refused for lack of space is tried again.
    private static final long RETRY_NANOS = 500_000_000;

    /// Libraries of functions are written again with every other change. A pause after each write keeps them to this
    /// pace. The commit log has the changes meanwhile.
    private static final int BYTES_A_SECOND_MAX = 4_000_000;

    private final OrderedStore store;
    private final NodeEnv env;
    private final Owner owner;
    private final Kept atStart;
    private final int bytesASecondMax;

    private @Nullable Snapshot receiving;
    private ByteSink received = new ByteSink(BYTES);
    /// Grows when a receipt begins or is dropped. The same snapshot may be received twice, so its name is not enough to
    /// tell whether a chunk is still wanted.
    private long receiptCount;
    /// Offset up to which the store contains the log.
    private long storedOffset;
    /// True during the pause after a write.
    private boolean isPausing;
    /// True while the store is writing the state.
    private boolean isWriting;
    /// True while a received snapshot replaces the state, which is then no longer stored.
    private boolean isInstalling;
    /// Stores the received snapshot, once no other write is under way; null if none waits.
    private @Nullable Runnable installing;

    SystemState(OrderedStore store, NodeEnv env, Owner owner, Rules rules) {
        this.store = store;
        this.env = env;
        this.owner = owner;
        bytesASecondMax = rules.limit(BYTES_A_SECOND_MAX, 1_000);
        atStart = Kept.decode(store.applied(PARTITION).outline());
        storedOffset = atStart.coverage().last().offset();
    }

    /// A sink that need not double for large libraries.
    private static ByteSink sinkFor(Metadata metadata) {
        long bytes = metadata.libraries().bytes();
        return new ByteSink(Math.toIntExact(BYTES + bytes + bytes / 16));
    }

    /// The state that the store held when it was opened.
    Kept atStart() {
        return atStart;
    }

    /// Offset up to which the store contains the log.
    long storedOffset() {
        return storedOffset;
    }

    /// Stores the state if it has changed, unless a write is under way.
    void store() {
        if (isWriting || isInstalling || isPausing) return;
        Kept now = owner.now();
        long offset = now.coverage().last().offset();
        if (offset <= storedOffset) return;
        write(now, () -> storedOffset = offset);
        long pauseNanos = now.metadata().libraries().bytes() * 1_000_000_000 / bytesASecondMax;
        isPausing = pauseNanos > 0;
        if (isPausing) env.schedule(pauseNanos, () -> isPausing = false);
    }

    private void write(Kept kept, Runnable then) {
        isWriting = true;
        long offset = kept.coverage().last().offset();
        var mark = new OrderedStore.Applied(offset, 0, 0, 0, kept.encode());
        var batch = new OrderedStore.Batch(List.of(), mark);
        ask(done -> store.apply(new TreeMap<>(Collections.singletonMap(PARTITION, batch)), done), () -> {
            isWriting = false;
            then.run();
            Runnable next = installing;
            installing = null;
            if (next != null) next.run();
        });
    }

    private void ask(Consumer<Consumer<OrderedStore.Outcome>> change, Runnable then) {
        change.accept(outcome -> {
            switch (outcome) {
                case OrderedStore.Outcome.Done _ -> {
                    then.run();
                    owner.progressed();
                }
                case OrderedStore.Outcome.NoSpace _ -> env.schedule(RETRY_NANOS, () -> ask(change, then));
                case OrderedStore.Outcome.Failed(String message) -> env.failed(message);
            }
        });
    }

    // ---- Sending ----

    @Override
    public void open(Consumer<View> then) {
        later(() -> then.accept(new MetadataView(owner.now())));
    }

    private final class MetadataView implements View {
        private final Coverage coverage;
        private final byte[] bytes;
        private boolean isClosed;

        MetadataView(Kept kept) {
            coverage = kept.coverage();
            var sink = sinkFor(kept.metadata());
            kept.metadata().encode(sink);
            bytes = sink.toByteArray();
        }

        @Override
        public Coverage coverage() {
            return coverage;
        }

        /// A place between chunks is named by the number of bytes before it.
        @Override
        public void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {
            int from = after.length == 0 ? 0 : (int) Math.clamp(new ByteSource(after).getVarint(), 0L, bytes.length);
            int to = (int) Math.min(bytes.length, (long) from + bytesMax);
            var next = new ByteSink(Integer.BYTES);
            if (to < bytes.length) next.putVarint(to);
            var piece = new SnapshotChunk(after, next.toByteArray(), Arrays.copyOfRange(bytes, from, to));
            later(() -> {
                if (!isClosed) then.accept(piece);
            });
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private void later(Runnable task) {
        env.schedule(0, () -> {
            task.run();
            owner.progressed();
        });
    }

    // ---- Receiving ----

    /// Nothing is left of what an earlier process has received.
    @Override
    public Optional<Unfinished> unfinished() {
        return Optional.empty();
    }

    @Override
    public void begin(Snapshot snapshot) {
        receiving = snapshot;
        received = new ByteSink(BYTES);
        receiptCount++;
    }

    @Override
    public void receive(SnapshotChunk chunk, Runnable then) {
        long current = receiptCount;
        if (chunk.after().length == 0) received = new ByteSink(BYTES);
        received.putBytes(chunk.bytes());
        later(() -> {
            if (current == receiptCount) then.run();
        });
    }

    @Override
    public void install(Runnable then) {
        if (receiving == null) throw new IllegalStateException("nothing is being received");
        var kept = new Kept(receiving.coverage(), Metadata.decode(new ByteSource(received.toByteArray())));
        discard();
        owner.suspend();
        isInstalling = true;
        // Once the caller is told, it may truncate the log below the stored offset, so the state must be durable
        // before.
        Runnable install = () -> write(
                kept,
                () -> ask(store::flush, () -> {
                    isInstalling = false;
                    owner.became(kept);
                    storedOffset = kept.coverage().last().offset();
                    then.run();
                }));
        if (isWriting) installing = install;
        else install.run();
    }

    @Override
    public void discard() {
        receiving = null;
        received = new ByteSink(BYTES);
        receiptCount++;
    }

    @Override
    public void drop(Runnable then) {
        throw new IllegalStateException("system has a replica on every node");
    }
}
