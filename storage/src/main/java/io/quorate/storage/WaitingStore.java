package io.quorate.storage;

import io.quorate.core.backup.Restoration;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// A [RocksStore] for a tool without an event loop: each call waits for its result. For one thread.
final class WaitingStore implements Restoration.Target<IOException>, AutoCloseable {
    private static final int PAGE_ROWS = 10_000;

    /// Takes the pages of a scan.
    interface Pages {
        void take(List<Page.Row> rows) throws IOException;
    }

    private final BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();
    private final RocksStore store;

    WaitingStore(Path rows) throws UnusableStoreException {
        store = RocksStore.open(rows, RocksConfig.DEFAULT, answers::add);
    }

    /// Runs tasks while a call waits.
    Executor executor() {
        return answers::add;
    }

    /// The store, for what does not wait.
    OrderedStore store() {
        return store;
    }

    @Override
    public void apply(SortedMap<Integer, OrderedStore.Batch> batches) throws IOException {
        done(await(then -> store.apply(batches, then)));
    }

    @Override
    public void clear(int partition) throws IOException {
        done(await(then -> store.clear(partition, then)));
    }

    @Override
    public void flush() throws IOException {
        done(await(store::flush));
    }

    /// Reads a range of rows in order.
    void scan(int partition, RowKey from, RowKey to, Pages pages) throws IOException {
        for (Optional<RowKey> next = Optional.of(from); next.isPresent(); ) {
            var scan = new Scan(next.get(), to, PAGE_ROWS, Scan.ALL);
            switch (this.<OrderedStore.Fetched<Page>>await(then -> store.fetch(partition, scan, then))) {
                case OrderedStore.Fetched.Unreadable<Page>(String why) -> throw new IOException(why);
                case OrderedStore.Fetched.Value<Page>(Page page) -> {
                    pages.take(page.rows());
                    next = page.next();
                }
            }
        }
    }

    private static void done(OrderedStore.Outcome outcome) throws IOException {
        switch (outcome) {
            case OrderedStore.Outcome.Done _ -> {}
            case OrderedStore.Outcome.NoSpace(String why) -> throw new IOException("the disk is full: " + why);
            case OrderedStore.Outcome.Failed(String why) -> throw new IOException(why);
        }
    }

    private <T> T await(Consumer<Consumer<T>> call) throws InterruptedIOException {
        List<T> result = new ArrayList<>(1);
        call.accept(result::add);
        try {
            while (result.isEmpty()) answers.take().run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        return result.getFirst();
    }

    @Override
    public void close() {
        store.close();
    }
}
