package io.quorate.server.backup;

import io.quorate.core.store.OrderedStore;
import io.quorate.server.config.BackupKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.S3Address;
import io.quorate.server.log.NodeLog;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Makes the scheduled backups, deletes old ones, and raises an alarm if the newest is too old.
///
/// The bucket is its only memory, so restarts and new controllers change nothing. Each backup is a folder such as
/// `2026-11-20T03-00-00Z-5f3a`, named by its beginning and its owner. Other folders are never touched.
///
/// On the shard's thread, except where a method says otherwise.
public final class Schedule {
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// Longest time between two looks into the bucket while a backup is due.
    private static final long LOOK_MILLIS_MAX = 60_000;

    /// Age from which an incomplete backup is taken for abandoned.
    private static final long ABANDONED_MILLIS = Duration.ofDays(1).toMillis();

    /// The node.
    public interface Owner {
        Configuration configuration();

        /// Tells this cluster's backups from those of another, such as a restored one with the same settings. The
        /// result may wait for the disk.
        S3Backups.Work<String> name();

        /// True if this node is to make the backups now.
        boolean isInCharge();

        void backUp(S3Address place, Consumer<OrderedStore.Outcome> then);
    }

    /// The state of the schedule.
    ///
    /// @param newestMillis the beginning of the newest complete backup; 0 if none is known
    /// @param alarm empty unless that is too old
    public record State(long newestMillis, Optional<String> alarm) {}

    /// @param millis 0 if the owner has no backup
    /// @param begunCount the objects of a later backup, which another node has begun and not completed
    private record Newest(String name, long millis, long begunCount) {}

    private final S3Backups backups;
    private final Owner owner;
    private final LongSupplier clock;
    private volatile State state = new State(0, Optional.empty());

    /// The alarm about objects that should be gone, until old backups are deleted again.
    private volatile Optional<String> litter = Optional.empty();

    /// The setting that the fields below are about.
    private String to = "";

    private long sinceMillis;
    private long newestMillis;
    private long lookedMillis;
    private long attemptedMillis;
    private long begunCount;
    private String failure = "";
    private boolean isBusy;

    /// @param clock milliseconds since 1970
    public Schedule(S3Backups backups, Owner owner, LongSupplier clock) {
        this.backups = backups;
        this.owner = owner;
        this.clock = clock;
    }

    /// Any thread may call.
    public State state() {
        return state;
    }

    /// Any thread may call.
    public List<String> alarms() {
        return Stream.concat(state.alarm().stream(), litter.stream()).toList();
    }

    /// To be called once a second.
    public void tick() {
        Configuration configuration = owner.configuration();
        long now = clock.getAsLong();
        if (!isBusy && !to.equals(configuration.get(BackupKeys.TO))) {
            to = configuration.get(BackupKeys.TO);
            sinceMillis = now;
            newestMillis = 0;
            lookedMillis = 0;
            litter = Optional.empty();
            failure = "";
        }
        long every = configuration.get(BackupKeys.EVERY).toMillis();
        if (!to.isEmpty()
                && !isBusy
                && isDue(now, every)
                && Math.abs(now - lookedMillis) >= Math.min(LOOK_MILLIS_MAX, every / 4))
            look(S3Address.parse(to), every);
        long allowed = configuration.get(BackupKeys.ALARM_AFTER).toMillis();
        publish(now, allowed == 0 ? 2 * every : allowed);
    }

    private boolean isDue(long now, long every) {
        return newestMillis < now - now % every || newestMillis > now + every;
    }

    private void publish(long now, long allowedMillis) {
        boolean isOverdue = !to.isEmpty() && now - (newestMillis == 0 ? sinceMillis : newestMillis) > allowedMillis;

        String newest = newestMillis == 0
                ? "there is no backup in " + to
                : "the newest backup in " + to + " is of " + Instant.ofEpochMilli(newestMillis);
        Optional<String> alarm = Optional.of(newest + ": "
                        + (failure.isEmpty() ? "see the controller's log, and set backup.to on all nodes" : failure))
                .filter(_ -> isOverdue);
        if (alarm.isPresent() && state.alarm().isEmpty()) NodeLog.warn("backup.overdue", "why", alarm.get());
        state = new State(newestMillis, alarm);
    }

    /// Learns of the newest backup, which another node may have made, and makes the next if it is still due.
    private void look(S3Address place, long every) {
        isBusy = true;
        S3Backups.Work<String> naming = owner.name();
        long now = clock.getAsLong();
        boolean wasInCharge = owner.isInCharge();
        long othersFrom = wasInCharge ? Math.max(now - ABANDONED_MILLIS, attemptedMillis + 1) : Long.MAX_VALUE;
        backups.aside(
                () -> newest(place, naming.run(), othersFrom, now + every),
                newest -> {
                    newestMillis = newest.millis();
                    if (!owner.isInCharge()) litter = Optional.empty();
                    // A former controller goes on with its backup. A second one would double the load on all nodes.
                    boolean isUnderWay = newest.begunCount() > 0 && newest.begunCount() != begunCount;
                    begunCount = newest.begunCount();
                    long then = clock.getAsLong();
                    if (isDue(then, every) && wasInCharge && owner.isInCharge() && !isUnderWay)
                        make(place, newest.name(), then - then % 1_000);
                    else end("");
                },
                this::end);
    }

    private void make(S3Address place, String name, long millis) {
        attemptedMillis = millis;
        owner.backUp(place.below(folder(millis, name)), outcome -> {
            switch (outcome) {
                case OrderedStore.Outcome.Failed(String why) -> {
                    if (S3Backups.hasLeftObjects(why))
                        litter = Optional.of("failed backups leave objects in " + place + ": " + why);
                    end(why);
                }
                case OrderedStore.Outcome.NoSpace(String why) -> end(why);
                case OrderedStore.Outcome.Done _ -> {
                    newestMillis = millis;
                    long keep = owner.configuration().get(BackupKeys.KEEP);
                    backups.aside(
                            () -> prune(place, name, millis, keep),
                            _ -> {
                                litter = Optional.empty();
                                end("");
                            },
                            why -> {
                                litter = Optional.of("old backups in " + place + " cannot be deleted: " + why);
                                NodeLog.warn("backup.not-removed", "place", place, "why", why);
                                end("");
                            });
                }
            }
        });
    }

    private void end(String why) {
        if (!why.isEmpty() && !why.equals(failure)) NodeLog.warn("backup.schedule-failed", "why", why);
        failure = why;
        lookedMillis = clock.getAsLong();
        isBusy = false;
    }

    // ---- On the threads for S3 ----

    /// @param othersFrom the time from which an incomplete backup may be under way on another node
    /// @param latest a backup after this time was made by a wrong clock, and must not hold the next ones off
    private Newest newest(S3Address place, String name, long othersFrom, long latest) throws IOException {
        long count = 0;
        for (long millis : times(place, name)) {
            if (millis > latest) continue;
            StoredBackup backup = at(place, millis, name);
            if (backup.isComplete()) return new Newest(name, millis, count);
            if (millis >= othersFrom) count += backup.objectCount();
        }
        return new Newest(name, 0, count);
    }

    /// Deletes the backups before the newest that are not to be kept.
    ///
    /// @return their number
    private int prune(S3Address place, String name, long newest, long keep) throws IOException {
        int keptCount = 0;
        int deletedCount = 0;
        for (long millis : times(place, name)) {
            if (millis > newest) continue;
            StoredBackup backup = at(place, millis, name);
            boolean stays = backup.isComplete() ? ++keptCount <= keep : newest - millis < ABANDONED_MILLIS;
            if (stays) continue;
            backup.delete();
            deletedCount++;
            NodeLog.info("backup.removed", "folder", backup.place());
        }
        return deletedCount;
    }

    /// The times of an owner's backups, complete or not, the newest first.
    private List<Long> times(S3Address place, String name) throws IOException {
        List<Long> times = new ArrayList<>();
        for (String folder : backups.at(place).bucket().folders(place).reversed()) {
            if (!folder.endsWith("-" + name)) continue;
            try {
                times.add(NAME.parse(folder.substring(0, folder.length() - name.length() - 1), Instant::from)
                        .toEpochMilli());
            } catch (DateTimeException _) {
                // Somebody else's folder.
            }
        }
        return times;
    }

    private StoredBackup at(S3Address place, long millis, String name) {
        return backups.at(place.below(folder(millis, name)));
    }

    private static String folder(long millis, String name) {
        return NAME.format(Instant.ofEpochMilli(millis)) + "-" + name;
    }
}
