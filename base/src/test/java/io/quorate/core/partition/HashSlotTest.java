package io.quorate.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HashSlotTest {
    // Redis cluster specification, "Key distribution model": CRC16 of "123456789" is 0x31C3.
    @ParameterizedTest
    @CsvSource({"123456789, 12739", "foo, 12182", "bar, 5061", "'', 0"})
    void theSlotIsTheKeysCrc16(String key, int slot) {
        assertThat(slot(key)).isEqualTo(slot);
    }

    // Redis cluster specification, "Hash tags".
    @ParameterizedTest
    @CsvSource({
        "{user1000}.following, user1000",
        "foo{bar}{zap}, bar",
        "foo{{bar}}zap, {bar",
    })
    void aHashTagDecidesTheSlot(String key, String tag) {
        assertThat(slot(key)).isEqualTo(slot(tag));
    }

    @ParameterizedTest
    @CsvSource({"foo{}{bar}", "{}foo", "foo{bar", "foo}bar{"})
    void anEmptyOrOpenTagIsPartOfTheKey(String key) {
        assertThat(slot(key)).isEqualTo(slotOfWhole(key));
    }

    private static int slot(String key) {
        return HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
    }

    private static int slotOfWhole(String key) {
        int crc = 0;
        for (byte b : key.getBytes(StandardCharsets.UTF_8)) {
            crc ^= (b & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) crc = (crc & 0x8000) != 0 ? crc << 1 ^ 0x1021 : crc << 1;
            crc &= 0xffff;
        }
        return crc % HashSlot.COUNT;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 4, 5, 7, 8, 18, 255})
    void theTablesAgreeWithTheDefinitionBitByBit(int length) {
        var random = new Random(length);
        byte[] key = new byte[length];
        for (int round = 0; round < 1_000; round++) {
            random.nextBytes(key);
            int crc = 0;
            for (int i = 0; i < length; i++) {
                if (key[i] == '{') key[i] = 0;
                crc ^= key[i] << 8;
                for (int bit = 0; bit < 8; bit++) crc = (crc & 0x8000) != 0 ? crc << 1 ^ 0x1021 : crc << 1;
            }
            assertThat(HashSlot.of(key)).isEqualTo(crc & (HashSlot.COUNT - 1));
        }
    }

    @Test
    void aTagIsFoundAtEveryPlaceOfALongKey() {
        int slot = HashSlot.of(new byte[] {'t'});
        for (int before = 0; before < 30; before++) {
            for (int behind = 0; behind < 12; behind++) {
                String key = "y".repeat(before) + "{t}" + "z".repeat(behind);
                assertThat(HashSlot.of(key.getBytes(StandardCharsets.ISO_8859_1)))
                        .as(key)
                        .isEqualTo(slot);
            }
        }
    }
}
