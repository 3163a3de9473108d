package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BuildTest {
    @Test
    void theCommitIsTheFirstLineOrUnknown() {
        assertThat(Build.commitIn("6d918c66\n")).isEqualTo("6d918c66");
        assertThat(Build.commitIn("")).isEqualTo("unknown");
        assertThat(Build.commitIn(" \n")).isEqualTo("unknown");
    }
}
