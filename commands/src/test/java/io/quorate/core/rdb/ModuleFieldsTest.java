package io.quorate.core.rdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleFieldsTest {
    /// The form, and the id of `ReJSON-RL` in version 3.
    private static final String START = "07" + "81" + "45e25238df912c03";

    private static Dump dump(String hex) {
        return Dump.of(Payloads.of(HexFormat.of().parseHex(hex)));
    }

    @Test
    void theIdHasTheNameAndTheVersion() {
        DumpWriter writer = DumpWriter.module("ReJSON-RL", 3);
        assertThat(HexFormat.of().formatHex(writer.end().toByteArray())).startsWith(START);
        assertThat(dump(START + "00").typeName()).isEqualTo("ReJSON-RL");
    }

    @Test
    void theElementsAreTheVersionAndEachFieldAsText() {
        Dump dump =
                dump(START + "0181ffffffffffffffff" + "0207" + "030000c03f" + "04000000000000d03f" + "05027b7d" + "00");
        List<String> fields = new ArrayList<>();
        for (Elements all = dump.elements(); all.hasNext(); ) fields.add(new String(all.next(), ISO_8859_1));
        assertThat(fields).containsExactly("3", "-1", "7", "1.5", "0.25", "{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0207", "050361", "0400", "060000"})
    void aValueThatIsCutOffOrHasAnUnknownTagIsMalformed(String fields) {
        assertThatThrownBy(dump(START + fields)::check).isInstanceOf(MalformedException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"short", "much-too-long", "with.dots"})
    void aNameThatDoesNotFitTheIdIsRefused(String name) {
        assertThatThrownBy(() -> DumpWriter.module(name, 0)).hasMessageContaining(name);
    }
}
