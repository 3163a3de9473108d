package io.quorate.core.shard.participant;

import io.quorate.core.log.Position;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.PartitionLog.Acknowledged;
import io.quorate.core.shard.partition.Traffic;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.txn.Decision;
import io.quorate.core.txn.Grant;
import io.quorate.core.txn.Intent;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnId;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Header;
import io.quorate.core.txn.TxnMessage.Why;
import io.quorate.core.txn.Whole;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The steps of transactions in one partition, during one reign of this node. Each step checks its state anew, so a
/// message may be handled any number of times.
final class Participant {
    /// Silence of a coordinator after which the home is asked about an intent, and the time between such questions.
    private static final long ASK_NANOS = 300_000_000;

    private final Leadership leader;
    private final Partition partition;
    private final Decisions decisions;
    private final Consumer<Branch> onAbort;
    private final Slots slots = new Slots(TransactionRows.INTENT);
    private final Map<TxnId, Branch> branches = new LinkedHashMap<>();

    private long grantCount;

    /// @param onAbort takes each branch that ends without a record
    Participant(Leadership leader, Consumer<Branch> onAbort) {
        this.leader = leader;
        this.onAbort = onAbort;
        partition = leader.partition;
        decisions = new Decisions(leader);
    }

    Leadership leader() {
        return leader;
    }

    Collection<Branch> branches() {
        return branches.values();
    }

    Decisions decisions() {
        return decisions;
    }

    /// Takes an intent or a decision that an earlier leader has left.
    void inherit(Page.Row row) {
        if (TransactionRows.kindOf(row.key()) == TransactionRows.DECISION) {
            decisions.add(
                    Decision.decode(row.value()), row.key(), leader.locks().open(Hold.Kind.READ), leader.end());
            return;
        }
        Intent intent = Intent.decode(row.value());
        Branch branch = open(intent.id(), Hold.Kind.WRITE);
        branch.hold.at(intent.time());
        List<RowKey> rows = leader.holds(Rule.HOLDS_ARE_RESTORED) ? intent.rows() : List.of();
        var _ = leader.locks().claim(branch.hold, rows, true, () -> {});
        prepared(branch, intent, row.key(), 0);
        branch.heardNanos -= ASK_NANOS;
    }

    /// @param again handles the message once more
    /// @throws Refusing if the step is refused
    /// @throws NotResidentException if it needs rows from the disk
    /// @throws Leadership.NoRoom if it has to wait for room
    void handle(TxnMessage.ToLeader message, Fetched fetched, Runnable again) {
        Header header = message.header();
        leader.shard.answers().heard(header);
        Branch branch = branches.get(header.id());
        if (branch != null && (header.step() > 0 || message instanceof TxnMessage.Renew))
            branch.heardNanos = leader.nowNanos();
        switch (message) {
            case TxnMessage.Read read -> read(read, branch, fetched, again);
            case TxnMessage.Release release -> release(release, granted(branch, release.grant()));
            case TxnMessage.Prepare prepare -> prepare(prepare, writing(header, branch, prepare.grant()), fetched);
            case TxnMessage.Decide decide -> decide(decide, writing(header, branch, decide.grant()), fetched);
            case TxnMessage.Finish finish -> finish(finish, branch, fetched);
            case TxnMessage.Mark mark -> mark(mark, granted(branch, mark.grant()));
            case TxnMessage.Reserve reserve ->
                BuildSteps.reserve(leader, granted(branch, reserve.grant()), reserve, fetched);
            case TxnMessage.Piece piece -> {
                BuildSteps build = granted(branch, piece.grant()).build;
                if (build == null) throw Refusing.broken();
                build.append(piece, piece.share().writes());
            }
            case TxnMessage.Abort _ -> abort(branch);
            case TxnMessage.Renew _ -> {}
            case TxnMessage.Ask ask -> decisions.ask(ask, branch != null && branch.isOpen());
            case TxnMessage.Doubt _ -> {
                if (branch != null && branch.intent != null) branch.isInDoubt = true;
            }
            case TxnMessage.Finished finished -> decisions.finished(header.id(), finished.participant());
            case TxnMessage.Forget _ -> {
                decisions.forget(header.id());
                if (branch != null && branch.isOver()) branches.remove(header.id());
            }
        }
    }

    // ---- Holds ----

    private Branch open(TxnId id, Hold.Kind kind) {
        var branch = new Branch(
                id, new Grant(leader.epoch, ++grantCount), leader.locks().open(kind), leader.nowNanos());
        branches.put(id, branch);
        return branch;
    }

    private static Branch granted(@Nullable Branch branch, Grant grant) {
        if (branch == null || !branch.grant.equals(grant)) throw Refusing.broken();
        return branch;
    }

    private Branch writing(Header header, @Nullable Branch branch, Grant grant) {
        if (leader.holds(Rule.COMMIT_NEEDS_GRANT)) return granted(branch, grant);
        return branch == null ? open(header.id(), Hold.Kind.WRITE) : branch;
    }

    private void read(TxnMessage.Read read, @Nullable Branch known, Fetched fetched, Runnable again) {
        boolean isFirst = read.grant().equals(Grant.NONE);
        // A cut waits in all partitions at once. So nobody who may hold something elsewhere waits behind it.
        if (known == null && leader.locks().isPausing())
            throw Refusing.later("the partition pauses for a snapshot or a move");
        // Only before the first hold: a later step that waited would keep readers waiting, too.
        if (known == null && read.kind() == Hold.Kind.WRITE && partition.brake().isOn())
            throw Refusing.later("writes wait for a replica of the partition");
        if (known == null && read.kind() == Hold.Kind.PAUSE) refuseIfStuck(read.patienceMillis() * 500_000L);
        Branch branch = known == null && isFirst ? open(read.header().id(), read.kind()) : known;
        if (branch == null || !isFirst && !branch.grant.equals(read.grant())) throw Refusing.broken();
        if (branch.build != null) {
            branch.build.requireReserved(read.needs());
            show(read, branch, partition.beginHolding(fetched));
            return;
        }
        branch.patienceNanos = read.patienceMillis() * 1_000_000L;
        if (!branch.isOpen() || branch.hold.isWaiting()) return;
        List<RowKey> held = read.needs().held();
        boolean isWhole = read.needs().whole().isPresent() && leader.holds(Rule.ALL_KEYS_ARE_HELD);
        switch (leader.locks().claim(branch.hold, isWhole ? List.of(RowGate.ALL_KEYS) : held, read.mayWait(), again)) {
            case CONFLICT ->
                throw new Refusing(Why.CONFLICT, "TRYAGAIN other transactions hold the keys: nothing was done");
            case WAITING -> {}
            case GRANTED -> {
                if (isFirst) read.needs().whole().ifPresent(whole -> WholeReads.requireLayout(leader, whole));
                BuildSteps.handOver(leader, branch, read.needs().watches());
                check(held, read.needs().session(), read.kind() == Hold.Kind.WRITE);
                show(read, branch, partition.beginHolding(fetched));
                if (read.isShared() && isFirst) count(held);
                if (read.kind() == Hold.Kind.PAUSE && !leader.holds(Rule.CUT_PAUSES_ALL))
                    leader.locks().unlock(branch.hold, () -> {});
            }
        }
    }

    /// Counts each key of a shared transaction as a request, so that a busy partition splits.
    private void count(List<RowKey> heads) {
        Traffic traffic = partition.traffic();
        for (RowKey head : heads) if (traffic.count()) traffic.sample(Key.bytesOfHead(head.bytes()));
    }

    /// Spares the other partitions a pause that would end in vain.
    private void refuseIfStuck(long patienceNanos) {
        for (Branch each : branches.values()) {
            if (each.build != null) continue;
            if (each.isOver() || each.hold.isWaiting() || leader.nowNanos() - each.beganNanos < patienceNanos) continue;
            throw Refusing.later("transaction " + each.id + " keeps a partition from pausing (see TRANSACTIONS)");
        }
    }

    private void check(List<RowKey> held, List<Needs.Seen> session, boolean mayWrite) {
        if (partition.isKept()) throw Refusing.later("a long script keeps the partition");
        for (RowKey row : held) {
            if (KeptRows.isOnce(row)) continue;
            Key key = KeptRows.isLock(row) ? Key.of(KeptRows.nameOfLock(row.bytes())) : Key.ofHead(row);
            if (!leader.shard.partitions().isIn(partition.number(), key.bytes()))
                throw Refusing.later("the keys have moved to another table");
            if (mayWrite && partition.isProtected(key)) throw BuildSteps.kept();
            String contradiction =
                    mayWrite ? leader.shard.commitWait().refusal(key.bytes(), partition.latestTime()) : null;
            if (contradiction != null) throw new Refusing(Why.FINAL, contradiction);
        }
        for (Needs.Seen seen : session) {
            PartitionLog.Standing standing = partition.log().standingOf(seen.position(), seen.isCommitted());
            if (standing == PartitionLog.Standing.BEHIND)
                throw Refusing.later("the leader lacks a part of the session");
            if (standing == PartitionLog.Standing.LOST) throw new Refusing(Why.SESSION_LOST, "");
        }
    }

    private void show(TxnMessage.Read read, Branch branch, Transaction transaction) {
        branch.hold.at(transaction.time());
        Needs needs = read.needs();
        List<Page.@Nullable Row> rows = HeldReads.rows(transaction, needs);
        List<Page> pages = HeldReads.pages(transaction, needs.scans());
        Optional<Scan> listing = needs.whole().flatMap(Whole::listing);
        listing.ifPresent(scan -> pages.add(WholeReads.page(leader, transaction, scan)));
        Optional<SpanRow.Counts> counts =
                needs.whole().filter(_ -> listing.isEmpty()).map(_ -> transaction.counts());
        long bytes = TxnMessage.Shown.bytesOf(rows);
        for (Page page : pages) bytes += TxnMessage.Shown.bytesOf(page.rows());
        if (bytes > transaction.readBytesMax()) throw TooLargeException.read(transaction.readBytesMax());
        if (bytes > read.bytesMax()) {
            leader.answer(new TxnMessage.Sized(read.header(), bytes));
            return;
        }
        if (!leader.shard.answers().admits(read.header(), bytes)) return;
        boolean isWatchBroken = false;
        for (Needs.Watch watch : needs.watches())
            isWatchBroken |= !leader.shard.watches().isIntact(watch.head(), watch.token())
                    && !leader.shard.reservations().isIntact(watch.head(), watch.token());
        if (isWatchBroken) transaction.seeAll();
        branch.seen = Math.max(branch.seen, transaction.seenLsn());
        leader.answer(new TxnMessage.Shown(
                read.header(),
                branch.grant,
                branch.hold.time(),
                rows,
                pages,
                isWatchBroken,
                counts,
                leader.shard.stamps().timeOfRead(transaction)));
    }

    private void release(TxnMessage.Release release, Branch branch) {
        if (!branch.isOpen()) throw Refusing.broken();
        Header header = release.header();
        if (header.step() > 0)
            partition.log().acknowledge(release.demand(), branch.seen, 0, leader.answering(header, Why.BROKEN));
        branches.remove(branch.id);
        leader.locks().close(branch.hold, () -> {});
    }

    /// Ends a branch that has no record, if it has this grant.
    void revoke(TxnId id, Grant grant) {
        Branch branch = branches.get(id);
        if (branch != null && branch.isOpen() && branch.grant.equals(grant)) end(branch);
    }

    private void end(Branch open) {
        branches.remove(open.id);
        onAbort.accept(open);
        leader.locks().close(open.hold, () -> {});
    }

    // ---- Records ----

    private void prepare(TxnMessage.Prepare prepare, Branch branch, Fetched fetched) {
        if (branch.isOpen()) {
            long time = partition.beginHolding(fetched).time();
            Share share = admitted(branch, prepare.share()).withGenerations(time);
            var intent = new Intent(
                    branch.id,
                    prepare.home(),
                    prepare.homeEpoch(),
                    leader.epoch,
                    branch.hold.time(),
                    BuildSteps.rowsOfIntent(leader, branch.hold, share),
                    share);
            var put = new WriteSet.Change.Put(slots.next(), intent.encoded());
            // The next leader has to read the intent.
            long bytesMax = partition.rows().memory().readBytesMax() / 2;
            if (put.value().length > bytesMax)
                throw TooLargeException.of("may write at most " + bytesMax + " bytes to each");
            prepared(
                    branch,
                    intent,
                    put.key(),
                    leader.append(new WriteSet(lastTime(time, prepare.share()), 0, 0, List.of(put))));
        }
        answerWhenCommitted(prepare.header(), branch.offset, Ack.MAJORITY, Why.BROKEN, Rule.DECIDE_AFTER_INTENTS);
    }

    /// The last time that the record of a share covers: those of its generations, and the stamp of its events.
    private long lastTime(long time, Share share) {
        return Math.max(time + share.newCount(), leader.holds(Rule.STAMP_ADVANCES_CLOCK) ? share.stamp() : 0);
    }

    /// Checks the keys that a hold on the whole partition writes: a listing has shown them without a check.
    private Share admitted(Branch branch, Share share) {
        leader.shard.stamps().admit(partition, share);
        if (share.flushes()) WholeReads.requireOpenTable(leader);
        if (!branch.hold.isWhole()) return share;
        List<RowKey> heads = new ArrayList<>();
        for (WriteSet.Change change : share.writes().changes()) {
            if (change instanceof WriteSet.Change.OfRow row && row.key().kind() == RowKey.HEAD_SPACE)
                heads.add(row.key());
        }
        check(heads, List.of(), true);
        return share;
    }

    private void prepared(Branch branch, Intent intent, RowKey row, long offset) {
        slots.use(row);
        branch.intent = intent;
        branch.row = row;
        branch.offset = offset;
        branch.hold.prepare();
    }

    /// @param rule without it, the answer leaves at once
    private void answerWhenCommitted(Header header, long offset, Ack ack, Why otherwise, Rule rule) {
        if (leader.holds(rule)) leader.whenCommitted(offset, ack, leader.answering(header, otherwise));
        else leader.answer(new TxnMessage.Done(header, new Position(leader.epoch, offset), List.of()));
    }

    private void decide(TxnMessage.Decide decide, Branch branch, Fetched fetched) {
        if (!branch.isOpen()) {
            leader.whenCommitted(branch.offset, decide.ack(), leader.answering(decide.header(), Why.UNKNOWN));
            return;
        }
        Transaction transaction = partition.beginHolding(fetched);
        Share share = admitted(branch, decide.share()).withGenerations(transaction.time());
        var decision = new Decision(branch.id, decide.participants());
        WriteSet.Change.Put row = decision.participants().isEmpty() ? null : decisions.rowOf(decision);
        branch.offset = leader.append(
                Leadership.applying(transaction, share, row, lastTime(transaction.time(), decide.share())));
        answerWhenCommitted(decide.header(), branch.offset, decide.ack(), Why.UNKNOWN, Rule.FINISH_AFTER_DECISION);
        if (row == null) {
            leader.locks().close(branch.hold, leader.shard.serveKeys());
        } else {
            decisions.add(decision, row.key(), branch.hold, branch.offset);
            leader.locks().unlock(branch.hold, leader.shard.serveKeys());
        }
    }

    private void finish(TxnMessage.Finish finish, @Nullable Branch branch, Fetched fetched) {
        Header header = finish.header();
        Consumer<@Nullable Acknowledged> then = held -> {
            if (held == null) return; // it is sent again
            if (header.step() > 0) leader.answer(new TxnMessage.Done(header, held.position(), held.holders()));
            else
                leader.network.send(new TxnMessage.Finished(Header.of(header.id(), finish.home()), partition.number()));
        };
        if (branch != null && branch.intent != null) {
            settle(branch, true, fetched, offset -> leader.whenCommitted(offset, finish.ack(), then));
            return;
        }
        // The intent was applied before, unless this leader is deposed and has never seen it.
        long end = leader.end();
        leader.whenConfirmed(held -> {
            if (held == null || leader.isOver) return;
            if (finish.ack() == Ack.ALL) leader.whenCommitted(end, Ack.ALL, then);
            else then.accept(held);
        });
    }

    /// Applies an intent, or only deletes it.
    ///
    /// @param appended takes the offset of the record, before the rows are free
    void settle(Branch branch, boolean isCommitted, Fetched fetched, LongConsumer appended) {
        RowKey row = Objects.requireNonNull(branch.row);
        var deletion = new WriteSet.Change.Delete(row);
        Transaction transaction = partition.beginHolding(fetched);
        appended.accept(leader.append(
                isCommitted
                        ? Leadership.applying(
                                transaction,
                                Objects.requireNonNull(branch.intent).share(),
                                deletion,
                                transaction.time())
                        : new WriteSet(transaction.time(), 0, 0, List.of(deletion))));
        slots.free(row);
        branches.remove(branch.id);
        leader.locks().close(branch.hold, leader.shard.serveKeys());
    }

    private void abort(@Nullable Branch branch) {
        if (branch == null) return;
        if (branch.isOpen()) end(branch);
        if (branch.intent == null) return;
        // A rebuild may have lost the finish, after which the home has forgotten its decision.
        if (branch.intent.isBeforeLoss(leader.epoch)) branch.isInDoubt = true;
        else settle(branch, false, Fetched.NOTHING, _ -> {});
    }

    private void mark(TxnMessage.Mark mark, Branch branch) {
        if (branch.isOpen()) {
            var value = new ByteSink(Long.BYTES);
            value.putLong(mark.cut());
            var put = new WriteSet.Change.Put(TransactionRows.MARKER, value.toByteArray());
            branch.offset = leader.append(
                    new WriteSet(partition.beginHolding(Fetched.NOTHING).time(), 0, 0, List.of(put)));
        }
        leader.whenCommitted(branch.offset, Ack.MAJORITY, leader.answering(mark.header(), Why.BROKEN));
        leader.locks().close(branch.hold, () -> {});
    }

    // ---- Silence ----

    /// Ends the holds of silent coordinators, and asks about their intents.
    void tick(long nowNanos) {
        for (Branch branch : branches.isEmpty() ? List.<Branch>of() : List.copyOf(branches.values())) {
            long silentNanos = nowNanos - branch.heardNanos;
            if (!branch.equals(branches.get(branch.id))) continue; // ended by a request that another one has let go on
            if (branch.intent != null) {
                if (silentNanos >= ASK_NANOS && nowNanos - branch.askedNanos >= ASK_NANOS)
                    ask(branch, branch.intent, nowNanos);
            } else if (silentNanos > branch.patienceNanos) {
                if (branch.isOpen()) end(branch);
                else branches.remove(branch.id);
            }
        }
        if (leader.isServing()) decisions.tick(nowNanos);
    }

    private void ask(Branch branch, Intent intent, long nowNanos) {
        branch.askedNanos = nowNanos;
        branch.isInDoubt |= leader.shard.partitions().hasEnded(intent.home());
        if (!leader.holds(Rule.INTENT_STAYS))
            leader.network.send(new TxnMessage.Abort(Header.of(branch.id, partition.number())));
        else
            leader.network.send(
                    new TxnMessage.Ask(Header.of(branch.id, intent.home()), partition.number(), intent.homeEpoch()));
    }

    /// Learns that the reign is over.
    void deposed() {
        leader.isOver = true;
        for (Branch branch : branches.values()) if (branch.isOpen()) onAbort.accept(branch);
        branches.clear();
    }
}
