package io.quorate.core.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Stamp;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import io.quorate.core.time.HybridTime;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The cost of a new member of a large set, in bytes.
class LargeSetTest {
    private static final int MEMBERS = 1_000_000;
    private static final byte[] KEY = bytes("likes:7");

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static SortedMap<RowKey, Cell> members() {
        var stamp = new Stamp(HybridTime.of(1_700_000_000_000L, 0), new ProcessId(new NodeId(1), 1));
        Cell cell = Dotted.EMPTY.put(stamp, new byte[0], 0);
        var rows = new KeyRows(KEY);
        SortedMap<RowKey, Cell> all = new TreeMap<>();
        for (int i = 0; i < MEMBERS; i++) all.put(rows.element(Head.SET, bytes("user:" + i)), cell);
        return all;
    }

    @Test
    @Tag("slow")
    void aNewMemberOfAMillionMovesOneElement() {
        Story story = Story.of(Conflict.CRDT, 1, 1, members());
        add(story, "user:a"); // finds out the type of the key, and is sampled
        long sentBefore = story.replicas().byteCount();
        long writtenBefore = story.replicas().writtenBytes();
        add(story, "user:b");
        assertThat(story.replicas().byteCount() - sentBefore)
                .as("bytes to both other replicas, and their answers")
                .isBetween(1L, 200L);
        assertThat(story.replicas().writtenBytes() - writtenBefore)
                .as("bytes of the rows that the three replicas write")
                .isBetween(1L, 200L);
    }

    private static void add(Story story, String member) {
        assertThat(story.run(1, Transcript.arguments("SADD likes:7 " + member))).isEqualTo(Reply.ONE);
        story.pass(100);
    }
}
