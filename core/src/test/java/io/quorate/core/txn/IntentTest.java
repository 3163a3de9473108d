package io.quorate.core.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.WriteSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class IntentTest {
    private final Intent intent = new Intent(
            new TxnId(new NodeId(1), 2, 3),
            4,
            5,
            6,
            7,
            List.of(),
            new Share(new WriteSet(0, 0, 0, List.of()), 0, DatabaseCounts.NONE, 0));

    @Test
    void aRebuildMayLoseTheRecordsOfAnIntentsEpochAndAFailoverMayNot() {
        assertThat(intent.isBeforeLoss(7)).isFalse();
        assertThat(intent.isBeforeLoss(Lineage.after(6))).isTrue();
    }

    @Test
    void anIntentFromAnotherClusterPrecedesALossInEveryEpoch() {
        assertThat(intent.orphaned().isBeforeLoss(1)).isTrue();
    }
}
