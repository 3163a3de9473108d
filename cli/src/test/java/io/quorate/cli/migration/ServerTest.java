package io.quorate.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerTest {
    @ParameterizedTest
    @CsvSource({
        "redis://old_redis:6379, old_redis, 6379, '', ''", // a host name as in Docker Compose
        "redis://my-app_redis_1, my-app_redis_1, 6379, '', ''",
        "redis://old:6380/, old, 6380, '', ''",
        "REDIS://Old, Old, 6379, '', ''",
        "valkey://old:1, old, 1, '', ''",
        "127.0.0.1:25500, 127.0.0.1, 25500, '', ''",
        "localhost, localhost, 6379, '', ''",
        "redis://[::1]:6380, ::1, 6380, '', ''",
        "[fe80::1%eth0], fe80::1%eth0, 6379, '', ''",
        "redis://:secret@old, old, 6379, '', secret",
        "redis://ann:secret@old:7, old, 7, ann, secret",
        "redis://ann:a%40b%25c%3A@old:7, old, 7, ann, a@b%c:",
        "redis://:a@b/c:d#e?f@old:7, old, 7, '', a@b/c:d#e?f",
        "redis://:p%C3%A4ss@old, old, 6379, '', pÃ¤ss" // bytes of UTF-8, as sent
    })
    void anAddressNamesAServer(String address, String host, int port, String user, String password) {
        assertThat(Server.of(address))
                .isEqualTo(new Server(host, port, OptionalInt.empty(), user, password, Optional.empty()));
    }

    @Test
    void anAddressMayNameADatabase() {
        assertThat(Server.of("redis://old/3").database()).hasValue(3);
        assertThat(Server.of("redis://old:1/0").database()).hasValue(0);
        assertThat(Server.of("old:1/12")).hasToString("redis://old:1/12");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://old:6379 | must be redis://",
                "unix:///run/redis.sock | must be redis://",
                "redis:// | has no host",
                "redis://:6379 | has no host",
                "redis://old:port | a port must be a number from 1 to 65535, not 'port'",
                "redis://old:65536 | a port must be a number",
                "redis://old:0 | a port must be a number",
                "redis://old:6379/x | a database must be a number, not 'x'",
                "redis://old:6379?db=1 | with nothing after it",
                "redis://::1:6379 | an IPv6 address needs brackets",
                "redis://secret@old | a password needs a colon before it",
                "redis://:100%@old | a % in a name or a password must be written as %25",
                "redis://:1%zz@old | a % in a name or a password must be written as %25",
                "'redis://old redis' | a host must not contain spaces",
                "'' | has no host"
            })
    void anInvalidAddressIsRefusedWithTheReason(String address, String reason) {
        assertThatThrownBy(() -> Server.of(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void anAddressMayAskForTls() {
        assertThat(Server.of("rediss://ann:secret@old").tls()).isPresent();
        assertThat(Server.of("valkeys://old")).hasToString("rediss://old:6379");
    }

    @Test
    void aPasswordIsNotShown() {
        assertThat(Server.of("redis://ann:secret@[::1]:7/2")).hasToString("redis://[::1]:7/2");
    }
}
