package io.quorate.core.shard.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.Found;
import io.quorate.core.shard.HandEnv;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.store.RowKey;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class ReadRoomTest {
    private static final int MIB = 1 << 20;

    private final HandEnv env = new HandEnv(0);
    private final ReplyMemory memory = new ReplyMemory(env);
    private final ReadRoom room = new ReadRoom(memory);

    /// The most reads at a time of a crowd that asks for rows on disk.
    private int mostAtOnce(int valueBytes) {
        memory.limit(4 * MIB);
        var rows = new TreeMap<RowKey, Cell>();
        rows.put(
                new RowKey(new byte[1]),
                Dotted.EMPTY.put(new Stamp(2, new ProcessId(new NodeId(1), 1)), new byte[valueBytes], 0));
        var underWay = new ArrayDeque<ReadRoom.Over>();
        for (int i = 0; i < 100; i++) room.begin(() -> ReadRoom.UNKNOWN, underWay::add, Assertions::fail);
        int most = 0;
        for (int i = 0; i < 100; i++) {
            while (env.step()) {}
            most = Math.max(most, underWay.size());
            underWay.remove().with(new Found(rows, Optional.empty()));
        }
        assertThat(memory.bytes()).isZero();
        return most;
    }

    @Test
    void largeRowsOnDiskAreReadFewAtATime() {
        assertThat(mostAtOnce(2 * MIB)).isLessThanOrEqualTo(4);
    }

    @Test
    void smallRowsOnDiskAreSoonReadManyAtATime() {
        assertThat(mostAtOnce(100)).isGreaterThanOrEqualTo(32);
    }
}
