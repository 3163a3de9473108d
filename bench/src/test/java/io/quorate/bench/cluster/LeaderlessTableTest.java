package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.cluster.Load.Operation;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LeaderlessTableTest {
    @Test
    void aTableIsCreatedWithTheGuaranteeOfItsOperation() {
        assertThat(LeaderlessTable.SYNCED.create())
                .containsExactly(
                        "TABLE",
                        "CREATE",
                        "synced",
                        "replication=quorum",
                        "n=3",
                        "r=2",
                        "w=2",
                        "conflict=lww",
                        "durability=fsync");
        assertThat(LeaderlessTable.of(Operation.READ_R1)).isEqualTo(LeaderlessTable.ONE);
        assertThat(LeaderlessTable.ONE.create()).contains("r=1", "w=1", "durability=buffered");
        assertThat(LeaderlessTable.of(Operation.INCREMENT)).isEqualTo(LeaderlessTable.COUNTERS);
        assertThat(LeaderlessTable.COUNTERS.create()).contains("conflict=crdt");
    }

    @Test
    void operationsThatNeedALeaderUseNone() {
        assertThat(Arrays.stream(Operation.values()).filter(operation -> LeaderlessTable.of(operation) == null))
                .containsExactly(
                        Operation.WRITE,
                        Operation.WRITE_ANYWHERE,
                        Operation.BUFFERED_WRITE,
                        Operation.BUFFERED_WRITE_FROM_JAVA,
                        Operation.READ,
                        Operation.READ_ANYWHERE,
                        Operation.LOCK,
                        Operation.CAUSAL_READ,
                        Operation.COUNT,
                        Operation.COUNT_ONCE,
                        Operation.TRANSFER,
                        Operation.READ_TEN,
                        Operation.READ_TEN_EVENTUAL);
    }
}
