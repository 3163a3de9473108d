package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.collection.InlineElements.Form;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Random changes to the bytes of a head row, each compared with a list.
class InlineElementsTest {
    /// Bytes of the row in front of the elements.
    private static final int PREFIX_BYTES = 3;

    private record Parts(long number, byte[] name, byte[] value) {}

    private final SplittableRandom random = new SplittableRandom(1);

    @ParameterizedTest
    @EnumSource
    void elementsAgreeWithAListAndTheStoredRowNeverChanges(Form form) {
        List<Parts> expected = new ArrayList<>();
        for (int round = 0; round < 300; round++) {
            int suffixBytes = random.nextInt(2);
            byte[] encoded = encode(form, expected);
            byte[] row = new byte[PREFIX_BYTES + encoded.length + suffixBytes];
            System.arraycopy(encoded, 0, row, PREFIX_BYTES, encoded.length);
            byte[] stored = row.clone();
            var rest = new ByteSource(row, PREFIX_BYTES, row.length - PREFIX_BYTES);
            var elements = new InlineElements(form, row, rest, expected.size(), suffixBytes == 0);
            assertThat(rest.remaining()).isEqualTo(suffixBytes);

            for (int step = random.nextInt(8); step > 0; step--) {
                change(elements, expected);
                if (!expected.isEmpty()) check(form, elements, expected, random.nextInt(expected.size()));
            }

            var written = new ByteSink(1);
            elements.writeTo(written);
            assertThat(written.toByteArray()).isEqualTo(encode(form, expected));
            assertThat(row).isEqualTo(stored);
        }
    }

    private void change(InlineElements elements, List<Parts> expected) {
        int index = random.nextInt(expected.size() + 1);
        if (random.nextInt(20) >= expected.size()) {
            var parts = new Parts(random.nextLong(), bytes(), bytes());
            elements.insert(index, parts.number(), parts.name(), parts.value());
            expected.add(index, parts);
        } else {
            int to = Math.min(expected.size(), index + random.nextInt(4));
            elements.remove(index, to);
            expected.subList(index, to).clear();
        }
    }

    private void check(Form form, InlineElements elements, List<Parts> expected, int index) {
        Parts parts = expected.get(index);
        assertThat(elements.name(index)).isEqualTo(parts.name());
        if (form == Form.NAME_AND_VALUE) assertThat(elements.value(index)).isEqualTo(parts.value());
        if (form == Form.NUMBER_AND_NAME) assertThat(elements.number(index)).isEqualTo(parts.number());
        byte[] other = bytes();
        assertThat(Integer.signum(elements.compareName(index, other, 0)))
                .isEqualTo(Integer.signum(Arrays.compareUnsigned(parts.name(), other)));
        int first = IntStream.range(0, expected.size())
                .filter(i -> Arrays.equals(expected.get(i).name(), other))
                .findFirst()
                .orElse(-1);
        assertThat(elements.indexOf(other)).isEqualTo(first);
    }

    /// Often the same bytes as earlier, and sometimes so many that their length takes two bytes.
    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(5) == 0 ? 126 + random.nextInt(4) : random.nextInt(3)];
        if (bytes.length > 0) bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(-1, 2);
        return bytes;
    }

    private static byte[] encode(Form form, List<Parts> all) {
        var sink = new ByteSink(1);
        for (Parts parts : all) {
            if (form == Form.NUMBER_AND_NAME) sink.putLong(parts.number());
            sink.putSized(parts.name());
            if (form == Form.NAME_AND_VALUE) sink.putSized(parts.value());
        }
        return sink.toByteArray();
    }
}
