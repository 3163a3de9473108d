package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenFilesTest {
    /// Number of open files of an idle node in a cluster, plus those of a backup.
    private static final long NEEDED = 180;

    @ParameterizedTest
    @ValueSource(longs = {256, 400, 1024, 4096, 65_536, 1 << 30, Long.MAX_VALUE})
    void clientsLeaveRoomForTheData(long max) {
        var files = new OpenFiles(max);
        assertThat(files.clientsMax()).isPositive();
        assertThat(files.storeMax()).isGreaterThanOrEqualTo(16);
        assertThat(max - files.clientsMax() - files.storeMax() - files.overflowMax())
                .isGreaterThanOrEqualTo(NEEDED);
    }

    @ParameterizedTest
    @ValueSource(longs = {256, 300, 400, 1024, 4096, 65_536, Long.MAX_VALUE})
    void strangersAtAllPortsLeaveRoomForTheData(long max) {
        var files = new OpenFiles(max);
        assertThat(files.strangersMax()).isBetween(4, 128);
        assertThat(max - files.clientsMax() - files.storeMax() - 4L * files.strangersMax())
                .isGreaterThanOrEqualTo(NEEDED);
    }

    @Test
    void maxclientsIsLoweredToWhatThereIsRoomFor() {
        Configuration fitted = new OpenFiles(400).fit(Configuration.defaults());
        assertThat(fitted.get(Keys.MAXCLIENTS)).isEqualTo(130);
        assertThat(new OpenFiles(65_536).fit(Configuration.defaults()).get(Keys.MAXCLIENTS))
                .isEqualTo(10_000);
    }

    @Test
    void noNodeStartsWithoutFilesForItsData() {
        assertThatThrownBy(() -> new OpenFiles(100).fit(Configuration.defaults()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(
                        "the limit of open files: 100 (must be at least 256; raise it with ulimit -n, or LimitNOFILE in"
                                + " the unit file)");
    }
}
