package io.quorate.core.shard.gc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// When the reply to a waiting client is deleted.
class WaiterReplyGcTest {
    private static final long SECOND = 1_000;

    private final WaiterReplyGc plan = new WaiterReplyGc(new KeptRowGc());
    private final Rows rows = new Rows(new HandStore(), 0, new RowMemory(1 << 20), Rules.ALL);
    private long nowMillis = 1_000_000 * SECOND;

    @Test
    void aReplyFromAPartitionWhoseTimeIsBehindGetsAFullMinuteAfterItsMove() {
        pass(120);
        Page reply = replyAt(nowMillis - 600 * SECOND);
        assertThat(deletes(reply)).as("without a move").isTrue();
        write(reply);
        pass(59);
        assertThat(deletes(reply)).isFalse();
        pass(1);
        assertThat(deletes(reply)).isTrue();
    }

    @Test
    void freshRepliesAndMovesWithoutRepliesDoNotPostponeTheDeletion() {
        pass(120);
        Page reply = replyAt(nowMillis);
        write(reply);
        pass(60);
        write(replyAt(nowMillis));
        plan.gainedRows();
        assertThat(deletes(reply)).isTrue();
    }

    @Test
    void aMovedReplyMakesASweepDue() {
        pass(120);
        write(replyAt(nowMillis - 600 * SECOND));
        assertThat(plan.next(nowMillis + SECOND)).isNull();
        assertThat(plan.next(nowMillis + WaiterReplyGc.KEPT_MILLIS)).isNotNull();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += SECOND;
            plan.next(nowMillis);
        }
    }

    private void write(Page reply) {
        Page.Row row = reply.rows().getFirst();
        var put = new WriteSet.Change.Put(row.key(), row.value());
        plan.wrote(new WriteSet(HybridTime.of(nowMillis, 0), 0, 0, List.of(put)));
    }

    private static Page replyAt(long millis) {
        var value = new ByteSink(16);
        value.putVarint(millis);
        var row = new RowKey(new byte[] {RowKey.STATE_SPACE, 1, 7});
        return new Page(List.of(new Page.Row(row, value.toByteArray(), 0)), Optional.empty());
    }

    private boolean deletes(Page page) {
        var transaction = new Transaction(rows, Fetched.NOTHING, HybridTime.of(nowMillis, 0), Rules.ALL);
        plan.carryOut(page, transaction);
        return !transaction.writeSet().changes().isEmpty();
    }
}
