package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes or deletes keys of a target unless they have changed since they were read.
///
/// Check and write are one transaction, which also writes one of the [Receipts]. Leaderless and salted tables
/// have no such transaction, so only a job that overwrites may write to them.
///
/// @param database that of the source
record Replacement(Target target, int database, Ledger ledger) {
    private static final String IF_SAME = """
            local value = redis.call('DUMP', KEYS[1])
            if not value or redis.sha1hex(value) ~= ARGV[1]
                    or redis.call('PEXPIRETIME', KEYS[1]) ~= tonumber(ARGV[2]) then
                return false
            end
            return redis.call(ARGV[3], KEYS[1], unpack(ARGV, 4))
            """;

    /// A write that the ledger allows.
    ///
    /// @param request `SET`, `RESTORE` without `REPLACE`, or `DEL`; for [#applyWatched] also `RENAME`
    record Write(Held former, Content next, String[] request) {
        String[] plain() {
            return request[0].equals("RESTORE") ? with("REPLACE") : request;
        }

        /// The form that writes nothing if the key has changed. The former value must have been read whole.
        String[] conditional() {
            if (former.content().isAbsent()) return request[0].equals("SET") ? with("NX") : request;
            String deadline = "" + former.content().deadlineMillis();
            return Stream.concat(
                            Stream.of("EVAL", IF_SAME, "1", former.key(), former.sha1(), deadline, request[0]),
                            Stream.of(plain()).skip(2))
                    .toArray(String[]::new);
        }

        private String[] with(String option) {
            return Stream.concat(Stream.of(request), Stream.of(option)).toArray(String[]::new);
        }
    }

    /// @param writes of keys that are absent, or were read whole
    /// @return the reply to each write; null for a key that has to be checked again
    List<@Nullable Object> apply(List<Write> writes) throws IOException {
        if (writes.isEmpty()) return List.of();
        for (long began = System.nanoTime(); ; ) {
            try {
                List<String[]> requests = writes.stream()
                        .map(ledger.isOverwriting() ? Write::plain : Write::conditional)
                        .toList();
                return switch (commit(target, writes, requests)) {
                    case Result.Applied(var replies) -> replies;
                    case Result.Refused(var refusal) -> writes.size() == 1 ? List.of(refusal) : applyHalves(writes);
                    case Result.Unanswered _ -> Collections.nCopies(writes.size(), null);
                };
            } catch (Target.BrokenOffException broken) {
                target.await(began, String.valueOf(broken.getMessage()));
            }
        }
    }

    private List<@Nullable Object> applyHalves(List<Write> writes) throws IOException {
        List<@Nullable Object> replies = new ArrayList<>(apply(writes.subList(0, writes.size() / 2)));
        replies.addAll(apply(writes.subList(writes.size() / 2, writes.size())));
        return replies;
    }

    /// Writes a key of any size if the ledger allows it. The key is watched while it is read in pages.
    ///
    /// @param request as of [Write]
    /// @return its reply; null if the key is kept
    @Nullable
    Object applyWatched(String key, Content next, String... request) throws IOException {
        for (long began = System.nanoTime(); ; ) {
            try (Target watcher = target.another(target.database())) {
                if (!ledger.isOverwriting() && watcher.askOnce("WATCH", key) instanceof RespClient.Refused refusal)
                    return unlessUnfit(refusal);
                var write = new Write(Held.large(target, key, System.currentTimeMillis()), next, request);
                if (write.former.content().equals(next)) {
                    ledger.confirm(database, key, next);
                    return "OK";
                }
                if (!ledger.mayReplace(database, key, write.former.content())) return null;
                Result result = commit(watcher, List.of(write), List.<String[]>of(write.plain()));
                if (result instanceof Result.Applied(var replies)) return replies.getFirst();
                if (result instanceof Result.Refused(var refusal)) return refusal;
            } catch (Target.BrokenOffException broken) {
                target.await(began, String.valueOf(broken.getMessage()));
            }
        }
    }

    private sealed interface Result {
        record Applied(List<@Nullable Object> replies) implements Result {}

        /// The target has refused the transaction as a whole.
        record Refused(RespClient.Refused refusal) implements Result {}

        /// A watch has ended the transaction, or its replies are lost. The ledger is up to date.
        record Unanswered() implements Result {}
    }

    /// Sends the requests of some writes, and keeps the ledger.
    ///
    /// @throws Target.BrokenOffException if they may be sent again
    private Result commit(Target connection, List<Write> writes, List<String[]> requests) throws IOException {
        for (Write write : writes) ledger.expect(database, write.former.key(), write.next);
        if (ledger.isOverwriting()) return record(writes, connection.askAll(requests));
        Receipts receipts = ledger.receipts();
        String name = receipts.nameOf(UUID.randomUUID().toString());
        List<String[]> all = new ArrayList<>(requests);
        all.addAll(receipts.ofWrites(name, database, writes));
        all.add(new String[] {"SELECT", "" + connection.database()});
        Object reply;
        try {
            reply = connection.transact(all);
        } catch (Target.BrokenOffException broken) {
            if (receipts.settle(target).contains(name)) return new Result.Unanswered();
            throw broken;
        }
        if (reply instanceof List<?> replies) {
            Result result = record(writes, replies);
            receipts.spend(name);
            return result;
        }
        for (Write write : writes) ledger.cancel(database, write.former.key());
        return reply instanceof RespClient.Refused refusal
                ? new Result.Refused(unlessUnfit(refusal))
                : new Result.Unanswered();
    }

    private Result record(List<Write> writes, List<?> answers) throws IOException {
        List<@Nullable Object> replies = new ArrayList<>(writes.size());
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            Object reply = answers.get(i);
            if (reply == null || reply instanceof RespClient.Refused) ledger.cancel(database, write.former.key());
            else ledger.confirm(database, write.former.key(), write.next);
            replies.add(reply instanceof RespClient.Refused(String why) && why.startsWith("BUSYKEY") ? null : reply);
        }
        for (Object reply : replies) if (reply instanceof RespClient.Refused refusal) unlessUnfit(refusal);
        return new Result.Applied(replies);
    }

    /// @throws MigrationException if a refusal shows a table that cannot check and write a key in one step
    private RespClient.Refused unlessUnfit(RespClient.Refused refusal) throws MigrationException {
        String table = refusal.message().replaceFirst("(?s).*table '?([^ ']+)'? has (no leaders|salt).*", "$1 has $2");
        if (ledger.isOverwriting() || table.equals(refusal.message())) return refusal;
        throw new MigrationException("table " + table + ", so the import could replace a client's write there without"
                + " noticing. Make sure that no client writes the keys of the source here, and run again with"
                + " --overwrite");
    }

    /// Deletes those of some keys that came from this source, unless clients have changed them.
    ///
    /// @return the deleted keys
    List<String> delete(List<String> keys) throws IOException {
        List<String> own = new ArrayList<>();
        for (String key : new LinkedHashSet<>(keys))
            if (ledger.hasValue(database, key) && ledger.isFromSource(database, key)) own.add(key);
        List<String> deleted = new ArrayList<>();
        Held.forEach(target, own, some -> deleted.addAll(deleteUntouched(some)));
        return deleted;
    }

    private List<String> deleteUntouched(List<Held> keys) throws IOException {
        List<Write> writes = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        for (Held held : keys) {
            if (!ledger.mayReplace(database, held.key(), held.content())) continue;
            if (held.content().isAbsent()) ledger.confirm(database, held.key(), Content.ABSENT);
            else if (held.isWhole()) writes.add(new Write(held, Content.ABSENT, new String[] {"DEL", held.key()}));
            else rest.add(held.key());
        }
        List<@Nullable Object> replies = apply(writes);
        List<String> deleted = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++)
            (replies.get(i) instanceof Long ? deleted : rest)
                    .add(writes.get(i).former.key());
        for (String key : rest) {
            Object reply = applyWatched(key, Content.ABSENT, "DEL", key);
            if (reply != null && !(reply instanceof RespClient.Refused)) deleted.add(key);
        }
        return deleted;
    }
}
