package io.quorate.server.backup;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.Inventory;
import io.quorate.core.backup.ObjectSink;
import io.quorate.core.backup.UploadRun;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.config.S3Address;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.SideThreads;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Makes backups in S3, and stores the objects that this node sends for any node's backup.
///
/// Called on the shard's thread, except [#close()]. The requests run on threads of their own.
public final class S3Backups implements ObjectSink, AutoCloseable {
    private static final int THREADS = 4;
    private static final String LEFT_BEHIND = "; its objects could not be deleted: ";

    /// The node whose data, or whose cluster's data, is sent. On the shard's thread.
    public interface Sender {
        /// Sends the rows. The metadata of a single node is [Metadata#EMPTY].
        void send(UploadRun.Wish wish, Consumer<UploadRun.Outcome> then);

        /// The present functions and users; the result may wait for the disk.
        Work<Inventory.Files> files();
    }

    /// A step that blocks.
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException;
    }

    private final Bucket bucket = new Bucket();

    private final SideThreads threads;

    public S3Backups(Executor shardThread) {
        threads = new SideThreads("s3", THREADS, shardThread);
    }

    @Override
    public void put(String target, String name, byte[] bytes, Consumer<Optional<String>> then) {
        aside(
                () -> {
                    at(S3Address.parse(target)).putRows(name, bytes);
                    return Optional.<String>empty();
                },
                then,
                why -> then.accept(Optional.of(why)));
    }

    /// Makes a backup at a place that has none.
    ///
    /// @param then receives the outcome, once. After a failure with `UNCERTAIN` the backup may be complete
    public void make(S3Address place, Gaps gaps, Sender sender, Consumer<OrderedStore.Outcome> then) {
        new Making(at(place), gaps, sender, then).begin();
    }

    private final class Making {
        private final StoredBackup stored;
        private final Gaps gaps;
        private final Sender sender;
        private final Consumer<OrderedStore.Outcome> then;
        private final long id = new SecureRandom().nextLong();
        private final long beganNanos = System.nanoTime();

        Making(StoredBackup stored, Gaps gaps, Sender sender, Consumer<OrderedStore.Outcome> then) {
            this.stored = stored;
            this.gaps = gaps;
            this.sender = sender;
            this.then = then;
        }

        void begin() {
            aside(
                    stored::isComplete,
                    isTaken -> {
                        if (isTaken) refuse("there is one already; give a new path");
                        else sender.send(new UploadRun.Wish(id, stored.place().toString(), gaps), this::ended);
                    },
                    this::refuse);
        }

        private void ended(UploadRun.Outcome outcome) {
            switch (outcome) {
                case UploadRun.Outcome.Failed(String why) -> giveUp(why);
                case UploadRun.Outcome.Sent sent -> complete(sent);
            }
        }

        private void complete(UploadRun.Outcome.Sent sent) {
            Work<Inventory.Files> files = sender.files();
            List<String> leftOut = gaps.lines();
            Optional<Metadata> cluster = Optional.of(sent.metadata()).filter(metadata -> metadata.index() > 0);
            aside(
                    () -> {
                        var inventory = new Inventory(
                                id, System.currentTimeMillis(), cluster, files.run(), sent.copies(), leftOut);
                        stored.check(inventory);
                        return inventory;
                    },
                    inventory -> seal(inventory, sent),
                    this::giveUp);
        }

        private void seal(Inventory inventory, UploadRun.Outcome.Sent sent) {
            aside(
                    () -> {
                        try {
                            stored.complete(inventory);
                            return Optional.<String>empty();
                        } catch (Bucket.RefusedException refused) {
                            // The refusal may be that of a second request, after the first has arrived.
                            if (stored.isComplete()) throw refused;
                            return Optional.of(String.valueOf(refused.getMessage()));
                        }
                    },
                    refusal -> refusal.ifPresentOrElse(this::giveUp, () -> made(sent)),
                    why -> aside(
                            stored::findInventory,
                            found -> {
                                if (found.isEmpty()) doubt(why);
                                else if (found.get().id() == id) made(sent);
                                else giveUp(why);
                            },
                            _ -> doubt(why)));
        }

        private void doubt(String why) {
            then.accept(new OrderedStore.Outcome.Failed("UNCERTAIN the backup in " + stored.place()
                    + " is complete only if it has the object BACKUP: " + why));
        }

        private void giveUp(String why) {
            aside(() -> stored.giveUp(id), _ -> refuse(why), cause -> refuse(why + LEFT_BEHIND + cause));
        }

        private void made(UploadRun.Outcome.Sent sent) {
            for (String gap : gaps.lines()) NodeLog.warn("backup.left-out", "folder", stored.place(), "what", gap);
            NodeLog.info(
                    "backup.made",
                    "folder",
                    stored.place(),
                    "bytes",
                    sent.copies().stream().mapToLong(Inventory.Copy::bytes).sum(),
                    "millis",
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
            then.accept(new OrderedStore.Outcome.Done());
        }

        private void refuse(String why) {
            then.accept(new OrderedStore.Outcome.Failed("no backup was made in " + stored.place() + ": " + why));
        }
    }

    /// True if a backup that has failed for this reason may have left objects.
    static boolean hasLeftObjects(String why) {
        return why.startsWith("UNCERTAIN") || why.contains(LEFT_BEHIND);
    }

    StoredBackup at(S3Address place) {
        return new StoredBackup(bucket, place);
    }

    /// Runs a step on another thread, and passes its result or the reason of its failure to the shard's thread.
    <T> void aside(Work<T> work, Consumer<T> then, Consumer<String> failed) {
        Supplier<Runnable> answer = () -> {
            try {
                T result = work.run();
                return () -> then.accept(result);
            } catch (IOException failure) {
                return () -> failed.accept(String.valueOf(failure.getMessage()));
            } catch (RuntimeException bug) {
                NodeLog.bug("backup.failed", bug);
                return () -> failed.accept(bug.toString());
            }
        };
        threads.run(answer, Runnable::run);
    }

    @Override
    public void close() {
        threads.stop();
        bucket.close();
    }
}
