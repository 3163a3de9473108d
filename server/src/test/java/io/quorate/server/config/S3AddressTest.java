package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class S3AddressTest {
    @Test
    void aPlaceHasOneSpelling() {
        assertThat(S3Address.parse("S3://bucket/a b/c/")).hasToString("s3://bucket/a b/c");
        assertThat(S3Address.parse("s3://bucket/").key("x")).isEqualTo("x");
        assertThat(S3Address.parse("s3://bucket").below("a").key("x")).isEqualTo("a/x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/tmp/x",
                "s3://",
                "s3:///a",
                "s3://b",
                "s3://key:secret@bucket/a",
                "s3://bucket//a",
                "s3://bucket/a/../b",
                "s3://bucket/a\nb"
            })
    void aWrongAddressIsRefusedWithItsForm(String text) {
        assertThatThrownBy(() -> S3Address.parse(text)).hasMessageStartingWith("must ");
    }
}
