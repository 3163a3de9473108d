package io.quorate.sim;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Run;
import io.quorate.sim.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The faults of a storm on a single node, one at a time.
final class Faults {
    /// Longest time from an answer until the log has noted that it is synced up to there, on a slow disk too.
    private static final long NOTE_NANOS = 3_000_000_000L;

    private final Run run;
    private final SingleNode node;
    private final Workload workload;
    private final LossWindow answers;
    private final Chance chance;
    private final Runnable rushOfClients;
    private int count;

    /// @param rushOfClients makes all clients send at once
    Faults(Run run, SingleNode node, Workload workload, LossWindow answers, Chance chance, Runnable rushOfClients) {
        this.run = run;
        this.node = node;
        this.workload = workload;
        this.answers = answers;
        this.chance = chance;
        this.rushOfClients = rushOfClients;
    }

    int count() {
        return count;
    }

    /// Injects one fault; the node runs again afterwards.
    void next() throws DamagedLogException {
        count++;
        switch (chance.below(18)) {
            case 0, 1 -> crash("the process is killed", false);
            case 2, 3 -> crash("the power goes", true);
            case 4 -> crashAgainAndAgain();
            case 5 -> rot();
            case 6 -> fillDisk();
            case 7 -> {
                run.count("the disk is slow");
                node.disk().slowUntil(run.nowNanos() + chance.between(100_000_000, 3_000_000_000L));
            }
            case 8 -> {
                run.count("the process stands still");
                node.pauseUntil(run.nowNanos() + chance.between(10_000_000, 3_000_000_000L));
            }
            case 9 -> {
                if (!node.settings().isBuffered()) node.disk().setForgetful();
                node.disk().failNextSync();
                run.pass(3_000_000_000L);
            }
            case 10 -> {
                node.disk().failNextWrite();
                run.pass(3_000_000_000L);
            }
            case 11 -> {
                node.store().failNext();
                run.pass(3_000_000_000L);
            }
            case 12 -> checkpoint();
            case 13 -> {
                run.count("the clock jumps ahead");
                node.clock().jump(chance.between(1, 5_000));
            }
            case 14, 15, 16 -> crashAtBrokenWatch();
            default -> {
                run.count("the clock is set back");
                node.clock().jump(-chance.between(1, 10_000));
                if (chance.oneIn(2)) crash("the process is killed", false);
            }
        }
        if (!node.isUp()) {
            run.pass(chance.between(1_000_000, 1_000_000_000));
            node.restart();
        }
    }

    /// Ends the node's process, often in the middle of a write or a sync, where a crash does most harm.
    void crash(String how, boolean losesPower) {
        if (chance.oneIn(2)) rush();
        if (!node.isUp()) return;
        run.count(how);
        node.crash(losesPower);
    }

    private void rush() {
        if (node.isServing()) rushOfClients.run();
        if (chance.oneIn(2)) run.pass(chance.between(0, 10_000_000));
        long patience = run.nowNanos() + 1_000_000_000;
        while (node.isUp()
                && !node.disk().isBusy()
                && run.isClean()
                && run.time().step(patience)) {}
    }

    /// A checkpoint, as before a backup: once it is done, all records that were appended before it are flushed.
    private void checkpoint() {
        Shard asked = node.shard();
        if (asked == null || !node.isServing()) return;
        long appended = asked.log().appendedLsn();
        asked.checkpoint(outcome -> {
            if (!(outcome instanceof OrderedStore.Outcome.Done)) return;
            run.count("a checkpoint is done");
            long flushed = node.store().flushedLsn(Shard.ONLY_PARTITION);
            if (flushed < appended) {
                run.violate("a checkpoint of " + appended + " records is complete, with only " + flushed + " flushed");
            }
        });
        run.pass(chance.between(0, 2_000_000_000));
        if (chance.oneIn(2)) crash("the process is killed", chance.oneIn(2));
    }

    /// Slows the disk, and takes the power as soon as a client learns that a watched key has changed while something is
    /// not synced: that answer depends on another client's write without reading it.
    private void crashAtBrokenWatch() {
        long patience = run.nowNanos() + 5_000_000_000L;
        node.disk().slowUntil(patience);
        long before = answers.brokenWatchCount();
        while (run.isClean()
                && answers.brokenWatchCount() == before
                && run.time().step(patience)) {}
        if (answers.brokenWatchCount() > before) run.count("the power goes as a broken watch is told");
        crash("the power goes", true);
    }

    private void crashAgainAndAgain() throws DamagedLogException {
        for (int i = 0; i < 3; i++) {
            crash("it goes down while it recovers", chance.oneIn(2));
            node.restart();
            run.pass(chance.between(0, 30_000_000));
        }
        crash("it goes down while it recovers", true);
    }

    /// Flips a synced bit while the node is down: recovery must refuse the log, or not need the bit.
    private void rot() throws DamagedLogException {
        // The log notes a second after the last write how far it is synced: rot before that may pass for a torn tail.
        // On a slow store, requests are answered long after the clients have stopped.
        workload.setOpen(false);
        run.pass(2_000_000_000L);
        long answerCount;
        do {
            answerCount = answers.answerCount();
            run.pass(NOTE_NANOS);
        } while (answers.answerCount() > answerCount);
        boolean wasUp = node.isUp();
        crash("a bit rots", chance.oneIn(2));
        boolean isNoted = wasUp && answers.answerCount() == answerCount;
        List<Map.Entry<String, Long>> places = node.disk().somewhereWritten();
        List<Runnable> repairs = new ArrayList<>();
        if (isNoted && !places.isEmpty()) repairs.addAll(node.disk().flipBit(chance.oneOf(places)));
        workload.setOpen(true);
        try {
            node.start();
        } catch (DamagedLogException refused) {
            run.count("damage refused");
            repairs.forEach(Runnable::run); // as if a backup were restored
            node.restart();
        }
    }

    private void fillDisk() {
        run.count("the disk is full");
        setFull(true);
        boolean crashes = chance.oneIn(2);
        run.pass(chance.between(100_000_000, 5_000_000_000L));
        if (crashes) {
            crash("the process is killed", chance.oneIn(2));
            try {
                node.start();
                run.count("recovery on a full disk");
                run.pass(chance.between(100_000_000, 2_000_000_000L));
            } catch (DamagedLogException e) {
                run.violate(e.toString());
            }
        }
        setFull(false);
    }

    private void setFull(boolean isFull) {
        node.disk().setFull(isFull);
        node.store().setFull(isFull);
    }
}
