package io.quorate.core.shard.participant;

import io.quorate.core.command.Command;
import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.partition.Fetches;
import io.quorate.core.shard.partition.PartitionLog.Acknowledged;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Ack;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `TRANSACTIONS`: lists the transactions that wait, and lets an operator settle those whose decision may be lost. The
/// leader of each partition is asked with an internal command that has the same arguments.
public record TransactionListing(ShardContext shard, Participants participants) {
    private static final String PART = "transactionsof";
    /// Age from which a transaction counts as waiting. Most are over after a few milliseconds.
    private static final long WAITING_NANOS = 200_000_000;
    /// Most entries of one partition, and most keys of one entry.
    private static final int ENTRIES_MAX = 100;

    private static final int KEYS_MAX = 20;
    private static final int SETTLE_ARGUMENTS = 4;

    public List<Command> commands() {
        return List.of(
                Command.named("transactions")
                        .arity(-1)
                        .flags(Command.Flag.ADMIN, Command.Flag.NOSCRIPT, Command.Flag.NO_MULTI)
                        .group("tables")
                        .since("0.1.0")
                        .complexity("O(N) where N is the number of partitions")
                        .summary(
                                "Lists the transactions over several partitions that wait, and for what. `SETTLE` commits or"
                                        + " aborts one that is in doubt, and returns the number of its partitions.")
                        .syntax("[SETTLE id <COMMIT | ABORT>]")
                        .reach(arguments -> arguments.length > 1 ? Reach.WRITES_ALL : Reach.READS_ALL)
                        .apart((arguments, layout, _) -> new Gathering(checked(arguments), layout))
                        .examples("")
                        .does(execution -> result(checked(execution.arguments()), List.of())),
                Command.named(PART).arity(-1).internal().does(new Shortcut(this::answer)));
    }

    private static byte[][] checked(byte[][] arguments) {
        boolean isSettle = arguments.length == SETTLE_ARGUMENTS
                && Execution.says(arguments[1], "SETTLE")
                && (Execution.says(arguments[3], "COMMIT") || Execution.says(arguments[3], "ABORT"));
        if (arguments.length > 1 && !isSettle) throw new Refusal(Errors.SYNTAX);
        return arguments;
    }

    // ---- The node that is asked ----

    private final class Gathering implements Course {
        private final byte[][] arguments;
        private final List<Integer> partitions;

        Gathering(byte[][] arguments, Layout layout) {
            this.arguments = arguments;
            partitions = layout.areas().stream()
                    .map(Layout.Area::partition)
                    .filter(number -> shard.partitions().hasTransactions()
                            && !PartitionId.of(number).isLeaderless())
                    .toList();
        }

        @Override
        public Step next(List<Reply> replies) {
            if (replies.size() < partitions.size()) {
                byte[][] part = arguments.clone();
                part[0] = PART.getBytes(StandardCharsets.US_ASCII);
                return new Step.Ask(partitions.stream()
                        .map(number -> new Part(number, part))
                        .toList());
            }
            List<Reply> entries = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                if (replies.get(i) instanceof Reply.Array(List<Reply> its)) entries.addAll(its);
                else if (arguments.length > 1) return new Step.Answer(replies.get(i));
                else
                    entries.add(entry(
                            "",
                            partitions.get(i),
                            "unknown",
                            0,
                            "a leader: " + ((Reply.Error) replies.get(i)).text(),
                            List.of()));
            }
            return new Step.Answer(result(arguments, entries));
        }
    }

    private static Reply result(byte[][] arguments, List<Reply> entries) {
        if (arguments.length == 1) return Reply.array(entries);
        if (!entries.isEmpty()) return Reply.integer(entries.size());
        return Reply.error("ERR no transaction '" + Errors.quoted(arguments[2]) + "' is in doubt: see TRANSACTIONS");
    }

    // ---- The leaders ----

    private Verdict answer(Request request) {
        Participant participant = participants.of(request.partition());
        if (participant == null || participant.leader().locks().mark() < 0) {
            Reply refusal = Reply.error("TRYAGAIN no leader serves this partition");
            return new Verdict.Answer(PendingReply.released(refusal).refuse(refusal));
        }
        return request.arguments().length == 1
                ? Verdict.answer(Reply.array(entries(participant)))
                : settle(request, participant);
    }

    private List<Reply> entries(Participant participant) {
        long now = shard.env().monotonicNanos();
        int partition = participant.leader().partition.number();
        Stream<Reply> branches = participant.branches().stream()
                .filter(branch -> branch.isInDoubt || now - branch.beganNanos >= WAITING_NANOS && !branch.isOver())
                .sorted(Comparator.comparing(branch -> !branch.isInDoubt))
                .map(branch -> entry(
                        branch.id.toString(),
                        partition,
                        stateOf(branch),
                        now - branch.beganNanos,
                        awaitedBy(branch, participant),
                        branch.build == null ? branch.hold.rows() : branch.build.heads()));
        Stream<Reply> decisions = participant.decisions().all().stream()
                .filter(decided -> now - decided.sinceNanos >= WAITING_NANOS)
                .map(decided -> entry(
                        decided.id.toString(),
                        partition,
                        "committed",
                        now - decided.sinceNanos,
                        "the finish in partitions "
                                + decided.unfinished.stream()
                                        .map(PartitionId::of)
                                        .toList(),
                        List.of()));
        return Stream.concat(branches, decisions).limit(ENTRIES_MAX).toList();
    }

    private static String stateOf(Branch branch) {
        if (branch.intent != null) return branch.isInDoubt ? "in-doubt" : "prepared";
        if (branch.build != null) return "building";
        return branch.hold.isWaiting() ? "queued" : "running";
    }

    private String awaitedBy(Branch branch, Participant participant) {
        if (branch.intent != null) {
            String home = "partition " + PartitionId.of(branch.intent.home());
            if (branch.isInDoubt) return "TRANSACTIONS SETTLE: its decision may be lost with " + home;
            return "the decision of " + home + " (on "
                    + String.join(", ", shard.partitions().replicaNames(branch.intent.home())) + ")";
        }
        if (!branch.hold.isWaiting())
            return "its coordinator " + shard.partitions().nameOf(branch.id.node());
        return "the keys of "
                + participant.branches().stream()
                        .filter(other -> !other.hold.isWaiting() && shareRows(other.hold, branch.hold))
                        .map(other -> other.id.toString())
                        .findFirst()
                        .orElse("earlier requests");
    }

    private static boolean shareRows(Hold one, Hold other) {
        if (one.isWhole() || other.isWhole()) return !one.rows().isEmpty();
        return !Collections.disjoint(one.rows(), other.rows());
    }

    private static Reply entry(
            String id, int partition, String state, long ageNanos, String waitsFor, Collection<RowKey> rows) {
        List<byte[]> keys = rows.stream()
                .filter(row -> row.kind() == RowKey.HEAD_SPACE || row.equals(RowGate.ALL_KEYS))
                .limit(KEYS_MAX)
                .map(row -> row.equals(RowGate.ALL_KEYS) ? new byte[] {'*'} : Key.bytesOfHead(row.bytes()))
                .toList();
        return new Reply.Pairs(List.of(
                Reply.bulk("id"), Reply.bulk(id),
                Reply.bulk("partition"), Reply.bulk(PartitionId.of(partition).toString()),
                Reply.bulk("state"), Reply.bulk(state),
                Reply.bulk("age-ms"), Reply.integer(ageNanos / 1_000_000),
                Reply.bulk("waits-for"), Reply.bulk(waitsFor),
                Reply.bulk("keys"), Reply.bulks(keys)));
    }

    private Verdict settle(Request request, Participant participant) {
        String id = Errors.quoted(request.arguments()[2]);
        Branch branch = participant.branches().stream()
                .filter(each -> each.isInDoubt && each.id.toString().equals(id))
                .findFirst()
                .orElse(null);
        if (branch == null) return Verdict.answer(Reply.EMPTY_ARRAY);
        var pending = PendingReply.waiting(Reply.OK, true);
        Consumer<Reply> then = reply -> shard.env().schedule(0, () -> {
            pending.replaceWith(reply);
            shard.gate().deliver(request.connection());
        });
        boolean isCommitted = Execution.says(request.arguments()[3], "COMMIT");
        Consumer<@Nullable Acknowledged> acknowledged = held -> then.accept(
                held == null
                        ? Reply.error("UNCERTAIN the leader has changed: see TRANSACTIONS")
                        : Reply.array(List.of(Reply.OK)));
        participants.run(
                participant,
                new Fetches.Reader(),
                fetched -> {
                    Participants.requireReady(participant, true);
                    if (!participant.branches().contains(branch))
                        throw Refusing.later("the transaction was settled meanwhile");
                    participant.settle(
                            branch,
                            isCommitted,
                            fetched,
                            offset -> participant.leader().whenCommitted(offset, Ack.MAJORITY, acknowledged));
                },
                (_, error) -> then.accept(Reply.error(error)));
        return new Verdict.Answer(pending);
    }
}
