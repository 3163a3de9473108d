package io.quorate.cli.migration;

import io.quorate.cli.migration.Ledger.Presence;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the keys that the source has dropped and that are unchanged at the target, and deletes them if asked.
///
/// A key is compared and deleted in one step, so a write in between saves it. Tables without leaders have no such step.
final class DroppedKeys implements Ledger.Judge {
    /// Most bytes of values that are read together, by their sizes when they were copied.
    private static final long BYTES_AT_ONCE = 8 << 20;
    /// A key that expires so soon may have expired at the source, whose clock differs a little.
    private static final long EXPIRING_MILLIS = 1_000;

    private static final String DELETE_IF_SAME = """
            local value = redis.call('DUMP', KEYS[1])
            if not value then return 1 end
            if redis.sha1hex(value) ~= ARGV[1] or redis.call('PEXPIRETIME', KEYS[1]) ~= tonumber(ARGV[2]) then
                return 0
            end
            return redis.call('DEL', KEYS[1])
            """;

    /// The end of the error with which a table without leaders refuses scripts and transactions.
    private static final String NO_LEADERS = "replication=log";

    /// A key that the target has as it was copied.
    ///
    /// @param deletion the request that deletes the key unless it has changed since
    private record Same(Copied copied, List<String> deletion) {}

    private final RespClient source;
    private final Target target;
    private final Dropped dropped;

    DroppedKeys(RespClient source, Target target, Dropped dropped) {
        this.source = source;
        this.target = target;
        this.dropped = dropped;
    }

    @Override
    public List<Presence> atSource(List<String> keys) throws IOException {
        source.send(keys.stream().map(key -> new String[] {"EXISTS", key}).toList());
        List<Presence> presences = new ArrayList<>(keys.size());
        for (int i = 0; i < keys.size(); i++) presences.add(presence(source.receive()));
        return presences;
    }

    private static Presence presence(@Nullable Object count) throws MigrationException {
        if (!(count instanceof RespClient.Refused(String why))) {
            return Long.valueOf(0).equals(count) ? Presence.DROPPED : Presence.THERE;
        }
        if (why.startsWith("MOVED ") || why.startsWith("ASK ")) return Presence.MOVED;
        throw new MigrationException("the source refused EXISTS: " + why);
    }

    @Override
    public List<Copied> remaining(List<List<Copied>> keys) throws IOException {
        List<Copied> remaining = new ArrayList<>();
        List<List<Copied>> batch = new ArrayList<>();
        long bytes = 0;
        for (List<Copied> values : keys) {
            if (values.getLast().isInPieces()) {
                judgeLarge(values).ifPresent(remaining::add);
                continue;
            }
            batch.add(values);
            bytes += values.getLast().bytes();
            if (bytes < BYTES_AT_ONCE) continue;
            remaining.addAll(judge(same(batch)));
            batch.clear();
            bytes = 0;
        }
        remaining.addAll(judge(same(batch)));
        return remaining;
    }

    private List<Same> same(List<List<Copied>> keys) throws IOException {
        List<String[]> requests = new ArrayList<>();
        for (List<Copied> values : keys) {
            for (String name : List.of("DUMP", "PEXPIRETIME", "PTTL")) {
                requests.add(new String[] {name, values.getLast().key()});
            }
        }
        var answers = target.askAll(requests).iterator();
        List<Same> same = new ArrayList<>();
        for (List<Copied> values : keys) {
            Object value = answers.next();
            Object deadline = answers.next();
            if (isExpiring(answers.next())
                    || !(value instanceof String payload)
                    || !(deadline instanceof Long millis)) {
                continue;
            }
            withDigest(values, Digest.of(payload, millis))
                    .ifPresent(copied -> same.add(new Same(
                            copied, List.of("EVAL", DELETE_IF_SAME, "1", copied.key(), sha1(payload), "" + millis))));
        }
        return same;
    }

    private static boolean isExpiring(@Nullable Object timeToLive) {
        return timeToLive instanceof Long millis && millis != Expiry.NEVER && millis <= EXPIRING_MILLIS;
    }

    private static Optional<Copied> withDigest(List<Copied> values, long digest) {
        return values.stream().filter(value -> value.digest() == digest).findFirst();
    }

    private static String sha1(String payload) {
        return HexFormat.of()
                .formatHex(Digest.algorithm("SHA-1").digest(payload.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /// @return the keys that remain
    private List<Copied> judge(List<Same> keys) throws IOException {
        if (!dropped.isPruning()) {
            keys.forEach(same -> dropped.remains(same.copied().key()));
            return keys.stream().map(Same::copied).toList();
        }
        List<@Nullable Object> answers = target.askAll(keys.stream()
                .map(same -> same.deletion().toArray(String[]::new))
                .toList());
        List<Copied> remaining = new ArrayList<>();
        List<Same> leaderless = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Copied copied = keys.get(i).copied();
            if (lacksAtomicDelete(answers.get(i))
                    && keys.get(i).deletion().getFirst().equals("EVAL")) {
                leaderless.add(new Same(copied, List.of("DEL", copied.key())));
            } else if (answers.get(i) instanceof RespClient.Refused(String why)) {
                dropped.remains(copied.key(), why);
                remaining.add(copied);
            } else if (Long.valueOf(1).equals(answers.get(i))) {
                dropped.deleted(copied.key());
            }
        }
        if (!leaderless.isEmpty()) remaining.addAll(judge(leaderless));
        return remaining;
    }

    private static boolean lacksAtomicDelete(@Nullable Object answer) {
        return SaltedKeys.isRefusal(answer)
                || answer instanceof RespClient.Refused(String why) && why.endsWith(NO_LEADERS);
    }

    /// A collection that is read in pieces is watched meanwhile, on a connection that repeats nothing.
    ///
    /// @return the key if it remains
    private Optional<Copied> judgeLarge(List<Copied> values) throws IOException {
        String key = values.getLast().key();
        try (Target watcher = target.another()) {
            Object watched = dropped.isPruning() ? watcher.askOnce("WATCH", key) : null;
            if (isExpiring(target.ask("PTTL", key))) return Optional.empty();
            Optional<Copied> same = withDigest(
                    values,
                    LargeCollection.digest(target, key, -values.getLast().bytes()));
            if (same.isEmpty()) return same;
            if (!dropped.isPruning() || lacksAtomicDelete(watched)) {
                return judge(List.of(new Same(same.get(), List.of("DEL", key)))).stream()
                        .findFirst();
            }
            for (Object answer : new Object[] {watched, watcher.askOnce("MULTI")}) {
                if (answer instanceof RespClient.Refused(String why)) throw new MigrationException(target + ": " + why);
            }
            watcher.askOnce("DEL", key);
            Object deleted = watcher.askOnce("EXEC");
            if (deleted instanceof List<?>) {
                dropped.deleted(key);
                return Optional.empty();
            }
            dropped.remains(
                    key, deleted instanceof RespClient.Refused(String why) ? why : "it may have changed just now");
            return same;
        } catch (Target.BrokenOffException broken) {
            throw new MigrationException(target + ": " + broken.getMessage() + "; run the same command again", broken);
        }
    }
}
