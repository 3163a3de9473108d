package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Head;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Random members are about equally likely, although only a few are read each time.
class RandomMembersTest {
    private static final int MEMBERS = 2_000;
    /// Average number of times that a member is picked. With a fair choice, one member in a million is picked more than
    /// 2.5 times as often.
    private static final int MEAN = 20;

    private final SplittableRandom random = new SplittableRandom(11);

    private static byte[] name(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    private static int number(Members.Member member) {
        return Integer.parseInt(new String(member.name(), StandardCharsets.US_ASCII));
    }

    private static Shelf filled() {
        var shelf = new Shelf();
        shelf.run((transaction, head) -> {
            var members = new Members(transaction, shelf.key(), Head.SET, head);
            for (int i = 0; i < MEMBERS; i++) members.put(name(i), new byte[0]);
            members.save();
            return true;
        });
        return shelf;
    }

    private static void assertEven(int[] counts) {
        assertThat(Arrays.stream(counts).max().orElseThrow()).isLessThan(5 * MEAN / 2);
        // A few members lie right behind others and are picked less often.
        assertThat(Arrays.stream(counts).filter(count -> count < MEAN / 4)).hasSizeLessThan(MEMBERS / 100);
    }

    @Test
    void everyMemberIsPickedAboutAsOften() {
        Shelf shelf = filled();
        int[] counts = new int[MEMBERS];
        for (int i = 0; i < MEAN * MEMBERS; i++) {
            long place = random.nextLong();
            long choice = random.nextLong();
            counts[
                    shelf.run((transaction, head) ->
                            number(new Members(transaction, shelf.key(), Head.SET, head).any(place, choice)))]++;
        }
        assertEven(counts);
    }

    @Test
    void everyMemberIsTakenOutAboutAsOften() {
        int[] counts = new int[MEMBERS];
        for (int round = 0; round < 2 * MEAN; round++) {
            Shelf shelf = filled();
            for (int i = 0; i < MEMBERS / 2; i++) {
                long place = random.nextLong();
                long choice = random.nextLong();
                counts[
                        shelf.run((transaction, head) -> {
                            var members = new Members(transaction, shelf.key(), Head.SET, head);
                            Members.Member drawn = members.draw(place, choice);
                            assertThat(members.remove(drawn.name())).isTrue();
                            members.save();
                            return number(drawn);
                        })]++;
            }
        }
        assertEven(counts);
    }
}
