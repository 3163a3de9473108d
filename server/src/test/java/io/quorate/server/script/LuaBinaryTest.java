package io.quorate.server.script;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Lua hashes every byte of a string, so similar strings cost what random ones cost.
class LuaBinaryTest {
    /// Distance from a string's hash to its first byte: the hash has 4 bytes, the length 8.
    private static final int HASH_DISTANCE = 12;

    /// Lua makes all its strings in one function, also those that come from `..` and from `cjson`.
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"40, 2", "64, 30", "468, 0", "468, 7", "468, 230", "468, 455", "468, 462", "5000, 100", "5000, 4990"})
    void stringsThatDifferOnlyInAnIdHaveHashesOfTheirOwn(int length, int place) {
        int count = 4_000;
        long main = Lua.newState();
        try (Arena arena = Arena.ofConfined()) {
            var lua = new LuaStrings(new LuaMemory(main, 64 << 20, () -> true, arena), 1 << 20, () -> {});
            byte[] text = "x".repeat(length).getBytes(StandardCharsets.US_ASCII);
            Set<Integer> hashes = new HashSet<>();
            for (int id = 0; id < count; id++) {
                System.arraycopy("%06d".formatted(id).getBytes(StandardCharsets.US_ASCII), 0, text, place, 6);
                lua.push(main, text);
                hashes.add(LuaLibrary.MEMORY.get(JAVA_INT, lua.address(main, -1) - HASH_DISTANCE));
                Lua.setTop(main, 0);
            }
            assertThat(hashes.size()).isGreaterThan(count * 9 / 10);
        } finally {
            Lua.close(main);
        }
    }

    @ParameterizedTest
    @CsvSource({"liblua5164.so, 48c1e905, 48c1e93f", "liblua51arm64.so, 40fc45d3, 40fc7fd3"})
    void oneShiftIsAllThatChanges(String name, String before, String after) throws IOException {
        byte[] patched = LuaBinary.bytes(name);
        try (InputStream file = LuaBinaryTest.class.getResourceAsStream("/" + name)) {
            String stock = HexFormat.of().formatHex(file.readAllBytes());
            assertThat(stock.indexOf(before)).isEqualTo(stock.lastIndexOf(before));
            byte[] expected = HexFormat.of().parseHex(stock.replace(before, after));
            assertThat(Arrays.mismatch(patched, expected)).isEqualTo(-1);
        }
    }
}
