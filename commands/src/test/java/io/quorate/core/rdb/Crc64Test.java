package io.quorate.core.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class Crc64Test {
    /// The check value of CRC-64/REDIS in the catalogue of parametrised CRC algorithms.
    @Test
    void theNineDigitsHaveTheCheckValueOfTheCatalogue() {
        assertThat(Crc64.of("123456789".getBytes(StandardCharsets.US_ASCII), 9)).isEqualTo(0xe9c6d914c4b8d9caL);
    }
}
