package io.quorate.core.lock;

import static io.quorate.core.command.Command.Flag.NO_MULTI;
import static io.quorate.core.command.Command.Flag.READONLY;

import io.quorate.core.command.Command;
import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// `LOCKS`: the locks that are held, at one moment.
final class LockListing {
    private static final int LOCKS_MAX = 100_000;

    /// Most locks of a partition that are looked at. Those whose leases have ended in the last hour count, too.
    private static final int ROWS_MAX = 500_000;

    private static final byte[] ALL = {'*'};

    /// Keeps the locks with matching names that are not released.
    private record Leased(Glob pattern) implements Scan.Filter {
        @Override
        public Scan.Keep keep(byte[] key, byte[] value) {
            if (LockRow.typeOf(value) == LockRow.RELEASED) return Scan.Keep.NOTHING;
            byte[] name = KeptRows.nameOfLock(key);
            return pattern.matches(name, 0, name.length) ? Scan.Keep.ROW : Scan.Keep.NOTHING;
        }

        @Override
        public int keptCountMax() {
            return ROWS_MAX + 1;
        }
    }

    private final LockEnv env;
    private final Leases leases;

    private LockListing(LockEnv env, Leases leases) {
        this.env = env;
        this.leases = leases;
    }

    static Command command(LockEnv env, Leases leases) {
        return LockCommands.named("locks", -1)
                .flags(READONLY, NO_MULTI)
                .tips("nondeterministic_output", "request_policy:all_shards")
                .apart((arguments, layout, _) -> new OverPartitions(arguments, layout))
                .complexity("O(N) where N is the number of locks that were held in the last hour")
                .summary("Returns the locks that are held, each with its name, its token, the rest of its lease and the"
                        + " number of clients that wait for it.")
                .syntax("[pattern]")
                .examples("%pattern")
                .reach(arguments -> Reach.reading(patternOf(arguments)))
                .does(new LockListing(env, leases)::run);
    }

    private static byte[] patternOf(byte[][] arguments) {
        if (arguments.length > 2) throw new Refusal(Errors.wrongArity("locks"));
        return arguments.length == 2 ? arguments[1] : ALL;
    }

    private static void limit(int count) {
        if (count > LOCKS_MAX) throw new Refusal("ERR more than " + LOCKS_MAX + " locks are held: give a pattern");
    }

    private Reply run(Execution execution) {
        var filter = new Leased(new Glob(patternOf(execution.arguments())));
        int database = execution.database();
        Page page = execution
                .transaction()
                .scan(new Scan(KeptRows.locksOf(database), KeptRows.locksOf(database + 1), Scan.UNBOUNDED, filter));
        if (page.next().isPresent())
            throw new Refusal(
                    "ERR more than " + ROWS_MAX + " locks were not released in the last hour: give a pattern");
        List<Reply> found = new ArrayList<>();
        for (Page.Row row : page.rows()) {
            LockRow lock = LockRow.decode(row.value());
            long remaining = leases.remainingNanos(execution, row.key(), lock);
            if (remaining > 0) found.add(reply(row.key(), lock, remaining));
            limit(found.size());
        }
        return Reply.array(found);
    }

    private Reply reply(RowKey row, LockRow lock, long remainingNanos) {
        return new Reply.Pairs(List.of(
                Reply.bulk("name"),
                Reply.bulk(KeptRows.nameOfLock(row.bytes())),
                Reply.bulk("token"),
                Reply.integer(lock.token()),
                Reply.bulk("remaining-ms"),
                Reply.integer(Math.ceilDiv(remainingNanos, Leases.NANOS_PER_MILLI)),
                Reply.bulk("waiting"),
                Reply.integer(env.waitingCount(row))));
    }

    /// The listing in a cluster: a few partitions at a time, so that too many locks are noticed early.
    private static final class OverPartitions implements Course {
        private static final int PARTS_MAX = 8;
        private static final Comparator<Reply> BY_NAME =
                Comparator.comparing(OverPartitions::nameOf, Arrays::compareUnsigned);

        private final List<Part> parts;
        private final List<Reply> found = new ArrayList<>();
        private int askedCount;

        OverPartitions(byte[][] arguments, Layout layout) {
            byte[][] request = {arguments[0], patternOf(arguments)};
            parts = layout.areas().stream()
                    .filter(area -> !PartitionId.of(area.partition()).isLeaderless())
                    .map(area -> new Part(area.partition(), request))
                    .toList();
        }

        private static byte[] nameOf(Reply lock) {
            var name = (Reply.Bulk) ((Reply.Pairs) lock).elements().get(1);
            return Arrays.copyOfRange(name.bytes(), name.offset(), name.offset() + name.length());
        }

        @Override
        public Pace pace() {
            return Pace.ONE_AT_A_TIME;
        }

        @Override
        public boolean needsOneMoment() {
            return parts.size() > 1;
        }

        @Override
        public Step next(List<Reply> replies) {
            for (Reply reply : replies) {
                if (!(reply instanceof Reply.Array(List<Reply> locks))) return new Step.Answer(reply);
                found.addAll(locks);
            }
            limit(found.size());
            if (askedCount == parts.size()) {
                found.sort(BY_NAME);
                return new Step.Answer(Reply.array(found));
            }
            int from = askedCount;
            askedCount = Math.min(parts.size(), from + PARTS_MAX);
            return new Step.Ask(parts.subList(from, askedCount));
        }
    }
}
