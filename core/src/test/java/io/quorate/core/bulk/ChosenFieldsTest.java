package io.quorate.core.bulk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChosenFieldsTest {
    private static final List<String> NAMES = List.of("", "a", "b", "ab", "ba", "long".repeat(40));

    @Test
    void findsFieldsWhateverTheOrderAndNumberInTheHashBefore() {
        var random = new Random(1);
        List<String> chosen = List.of("ba", "a", NAMES.getLast(), "never", "a", "");
        var fields =
                new ChosenFields(chosen.stream().map(ChosenFieldsTest::ascii).toList());
        for (int round = 0; round < 500; round++) {
            Map<String, byte[]> hash = randomHash(random);
            var expected = new ByteSink(0);
            for (String name : chosen) {
                byte[] value = hash.get(name);
                expected.putByte(value == null ? 0 : 1);
                if (value != null) expected.putSized(value);
            }
            var copied = new ByteSink(0);
            fields.copy(pairsOf(hash), copied);
            assertThat(copied.toByteArray()).as("round %d", round).isEqualTo(expected.toByteArray());
        }
    }

    private static Map<String, byte[]> randomHash(Random random) {
        List<String> names = new ArrayList<>(NAMES);
        if (random.nextBoolean()) Collections.shuffle(names, random);
        Map<String, byte[]> hash = new LinkedHashMap<>();
        for (String name : names.subList(0, random.nextInt(names.size() + 1))) {
            hash.put(name, ascii(NAMES.get(random.nextInt(NAMES.size()))));
        }
        return hash;
    }

    private static Pairs pairsOf(Map<String, byte[]> hash) {
        var sink = new ByteSink(0);
        sink.putByte(7); // the fields of a row begin behind its prefix
        hash.forEach((name, value) -> {
            sink.putSized(ascii(name));
            sink.putSized(value);
        });
        return new Pairs(sink.toByteArray(), 1, hash.size());
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }
}
