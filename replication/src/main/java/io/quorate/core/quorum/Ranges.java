package io.quorate.core.quorum;

import io.quorate.core.quorum.QuorumMessage.Item;
import io.quorate.core.quorum.QuorumMessage.Part;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Describes ranges of this node's rows by digests. A long range is read page by page, one in a turn.
final class Ranges {
    /// A range with so many rows or fewer is described row by row.
    private static final int ITEMS_MAX = 64;
    /// Most parts in the description of a longer range.
    private static final int PARTS_MAX = 32;

    /// Rows in each part, until there are too many parts.
    private static final int PART_ROWS = 8;

    private static final int PAGE_ROWS = 500;

    /// A description ends after this part of the time in which it must be answered.
    private static final int ANSWER_PARTS = 4;

    /// The digest of the last part of a description that has ended early. Rows have it by a chance of 1 in 2^64.
    private static final long UNREAD = 0x9E3779B97F4A7C15L;

    private final QuorumEnv env;
    private final OwnRows rows;
    private final int itemsMax;
    private final int pageRows;
    private final long describingNanosMax;

    Ranges(QuorumEnv env, OwnRows rows, QuorumConfig config, Rules rules) {
        describingNanosMax = config.answerTime().toNanos() / ANSWER_PARTS;
        this.env = env;
        this.rows = rows;
        itemsMax = rules.limit(ITEMS_MAX, 1);
        pageRows = rules.limit(PAGE_ROWS, 1);
    }

    /// Describes a range: its rows if there are few, else its parts. A range may have more rows than can be read in the
    /// time for an answer. The last part then has the rest, and differs from the rows of any replica.
    void describe(RowKey from, RowKey to, Consumer<Reply> then) {
        List<Item> items = new ArrayList<>();
        var parts = new PartList(from, Math.min(PART_ROWS, itemsMax));
        long beganNanos = env.monotonicNanos();
        read(
                from,
                to,
                () -> !items.isEmpty() && env.monotonicNanos() - beganNanos > describingNanosMax,
                (row, digest) -> {
                    if (items.size() <= itemsMax) items.add(new Item(row, digest));
                    parts.add(row, digest);
                },
                rest -> {
                    rest.ifPresent(first -> parts.parts.add(new Part(first, UNREAD)));
                    boolean isFew = rest.isEmpty() && items.size() <= itemsMax;
                    then.accept(isFew ? new Reply.Items(items) : new Reply.Parts(parts.toParts()));
                },
                why -> then.accept(new Reply.Refused(why)));
    }

    /// Adds up the digests of neighbouring ranges.
    ///
    /// @param parts the ranges; one that the other replica has not read is not read here either
    /// @param to end of the last range
    /// @param refused takes the reason if the rows cannot be read
    void sums(List<Part> parts, RowKey to, Consumer<List<Long>> then, Consumer<String> refused) {
        long[] sums = new long[parts.size()];
        int[] at = {0};
        read(
                parts.getFirst().from(),
                parts.getLast().digest() == UNREAD ? parts.getLast().from() : to,
                () -> false,
                (row, digest) -> {
                    while (at[0] + 1 < sums.length
                            && row.compareTo(parts.get(at[0] + 1).from()) >= 0) at[0]++;
                    sums[at[0]] += digest;
                },
                _ -> {
                    List<Long> all = new ArrayList<>(sums.length);
                    for (long sum : sums) all.add(sum);
                    then.accept(all);
                },
                refused);
    }

    private interface Each {
        void row(RowKey row, long digest);
    }

    /// @param then takes the start of the rows that were not read because it was late
    private void read(
            RowKey from,
            RowKey to,
            BooleanSupplier isLate,
            Each each,
            Consumer<Optional<RowKey>> then,
            Consumer<String> refused) {
        // Digests need not be durable: what a crash takes is found again by a later comparison.
        rows.whenApplied(
                cells -> cells.part(from, to, pageRows),
                part -> {
                    part.rows().forEach((row, cell) -> each.row(row, Rowset.digest(row, cell)));
                    Optional<RowKey> rest = part.end().filter(next -> next.compareTo(to) < 0);
                    if (rest.isEmpty() || isLate.getAsBoolean()) then.accept(rest);
                    else env.schedule(0, () -> read(rest.get(), to, isLate, each, then, refused));
                },
                refused);
    }

    /// Neighbouring parts with about as many rows each. When there are too many parts, each two become one.
    private static final class PartList {
        private final List<Part> parts = new ArrayList<>();
        private final RowKey from;
        private int rowsEach;
        private int rowsInLast;

        PartList(RowKey from, int rowsEach) {
            this.from = from;
            this.rowsEach = rowsEach;
        }

        void add(RowKey row, long digest) {
            if (parts.isEmpty()) {
                parts.add(new Part(from, 0));
            } else if (rowsInLast == rowsEach) {
                if (parts.size() == PARTS_MAX) halve();
                if (rowsInLast == rowsEach) {
                    parts.add(new Part(row, 0));
                    rowsInLast = 0;
                }
            }
            Part last = parts.getLast();
            parts.set(parts.size() - 1, new Part(last.from(), last.digest() + digest));
            rowsInLast++;
        }

        private void halve() {
            for (int i = 0; i < PARTS_MAX / 2; i++) {
                Part one = parts.get(2 * i);
                Part next = parts.get(2 * i + 1);
                parts.set(i, new Part(one.from(), one.digest() + next.digest()));
            }
            parts.subList(PARTS_MAX / 2, PARTS_MAX).clear();
            rowsEach *= 2;
            rowsInLast = rowsEach;
        }

        List<Part> toParts() {
            return List.copyOf(parts);
        }
    }
}
