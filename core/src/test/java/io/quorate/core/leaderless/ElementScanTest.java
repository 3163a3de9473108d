package io.quorate.core.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.table.Conflict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// `HSCAN`, `SSCAN` and `ZSCAN` where values merge by type.
class ElementScanTest {
    private static final int ELEMENTS = 100;

    private final Story story = Story.of(Conflict.CRDT, 2, 2);

    /// Everything that a whole scan returns. Each call goes to another replica.
    private List<String> scan(String command) {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        int calls = 0;
        do {
            var reply = (Reply.Array) story.run(1 + calls++ % 3, Transcript.arguments(command.formatted(cursor)));
            cursor = text(reply.elements().getFirst());
            for (Reply element : ((Reply.Array) reply.elements().getLast()).elements()) found.add(text(element));
        } while (!cursor.equals("0") && calls <= ELEMENTS);
        assertThat(calls).isBetween(2, ELEMENTS);
        return found;
    }

    private static String text(Reply bulk) {
        return Transcript.print(bulk).replace("\"", "");
    }

    private static List<String> pairs(List<String> words) {
        return IntStream.range(0, words.size() / 2)
                .mapToObj(i -> words.get(2 * i) + " " + words.get(2 * i + 1))
                .toList();
    }

    /// A text for each element, with its number wherever the pattern has `#`.
    private static List<String> each(String pattern) {
        return IntStream.range(0, ELEMENTS)
                .mapToObj(i -> pattern.replace("#", "" + i))
                .toList();
    }

    private void given(String pattern) {
        for (String line : each(pattern)) story.run(1, Transcript.arguments(line));
    }

    @Test
    void eachMemberOfASetIsReturnedOnce() {
        given("SADD k m#");
        assertThat(scan("SSCAN k %s COUNT 7")).containsExactlyInAnyOrderElementsOf(each("m#"));
        assertThat(scan("SSCAN k %s MATCH m7")).containsExactly("m7");
    }

    @Test
    void fieldsComeWithTheirValuesUnlessThoseAreNotWanted() {
        given("HSET k f# v#");
        assertThat(pairs(scan("HSCAN k %s"))).containsExactlyInAnyOrderElementsOf(each("f# v#"));
        assertThat(scan("HSCAN k %s NOVALUES")).containsExactlyInAnyOrderElementsOf(each("f#"));
    }

    @Test
    void scoresAreWrittenAsRedisWritesThem() {
        given("ZADD k #.25 m#");
        given("ZINCRBY k 0.25 m#");
        assertThat(pairs(scan("ZSCAN k %s"))).containsExactlyInAnyOrderElementsOf(each("m# #.5"));
    }

    @Test
    void aCursorBehindAllPlacesEndsTheScan() {
        given("SADD k m#");
        story.play("""
            1> SSCAN k 281474976710656
            1) "0"
            2) (empty array)
            """);
    }
}
