package io.quorate.server;

import io.netty.channel.EventLoop;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Seed;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.backup.S3Restore;
import io.quorate.server.log.NodeLog;
import io.quorate.server.script.LibraryFile;
import io.quorate.server.users.AccountsFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Fills the store of a founder with its share of the backup that its cluster begins with. The download runs on a
/// thread of its own, and hands each change to the shard's thread.
final class SeedFetch implements S3Restore.Founder {
    private final EventLoop loop;
    private final Storage storage;
    private final OrderedStore stores;
    private final Consumer<String> waitsFor;
    private final SortedMap<Integer, OrderedStore.Applied> marks;

    /// @param waitsFor receives the progress in words, on any thread
    SeedFetch(EventLoop loop, Storage storage, Metadata first, Consumer<String> waitsFor) {
        stores = storage.storesOf(first);
        this.loop = loop;
        this.storage = storage;
        this.waitsFor = waitsFor;
        marks = new TreeMap<>(stores.applied());
    }

    /// @param then receives the reason of a failure, or nothing, on the shard's thread
    void begin(Standing standing, Consumer<Optional<String>> then) {
        Standing.Belonging belonging = standing.cluster().orElseThrow();
        Seed seed = belonging.seed().orElseThrow();
        Thread.ofPlatform().name("restore").daemon().start(() -> {
            Optional<String> failure = fetch(
                    seed, standing.node(), Founding.voters(belonging.founding().orElseThrow()));
            try {
                loop.execute(() -> then.accept(failure));
            } catch (RejectedExecutionException _) {
                // The node has stopped, and goes on at its next start.
            }
        });
    }

    private Optional<String> fetch(Seed seed, NodeId self, List<NodeId> voters) {
        try {
            S3Restore.toFounder(seed, self, voters, this);
            return Optional.empty();
        } catch (IOException | RuntimeException failure) {
            if (!(failure instanceof IOException || failure instanceof RejectedExecutionException))
                NodeLog.bug("bug", failure);
            return Optional.of("this node's share of " + seed.source() + " was not restored: " + failure.getMessage()
                    + ". The next start goes on from here; for another backup, empty the folders of all nodes");
        }
    }

    @Override
    public SortedMap<Integer, OrderedStore.Applied> marks() {
        return marks;
    }

    @Override
    public void keepFunctions(byte[] content) throws IOException {
        byte[] dump = Arrays.copyOfRange(content, Long.BYTES, content.length);
        if (!new LibraryFile(storage.folder()).write(ByteBuffer.wrap(content).getLong(), dump))
            throw new IOException("the functions cannot be written");
    }

    @Override
    public void noteUsers(byte[] content) {
        new AccountsFile(storage.folder()).takeBaselineOf(content);
    }

    @Override
    public void progress(int doneCount, int count) {
        waitsFor.accept("restoring a backup: " + doneCount + " of this node's " + count + " partitions are there");
    }

    @Override
    public void apply(SortedMap<Integer, OrderedStore.Batch> batches) throws IOException {
        await(then -> stores.apply(batches, then));
    }

    @Override
    public void clear(int partition) throws IOException {
        await(then -> stores.clear(partition, then));
    }

    @Override
    public void flush() throws IOException {
        await(stores::flush);
    }

    private void await(Consumer<Consumer<OrderedStore.Outcome>> change) throws IOException {
        BlockingQueue<OrderedStore.Outcome> answer = new ArrayBlockingQueue<>(1);
        loop.execute(() -> change.accept(answer::add));
        OrderedStore.Outcome outcome = null;
        try {
            while (outcome == null && !loop.isShuttingDown()) outcome = answer.poll(1, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        switch (outcome) {
            case null -> throw new InterruptedIOException("the node stops");
            case OrderedStore.Outcome.NoSpace(String why) -> throw new IOException("the disk is full: " + why);
            case OrderedStore.Outcome.Failed(String why) -> throw new IOException(why);
            case OrderedStore.Outcome.Done _ -> {}
        }
    }
}
