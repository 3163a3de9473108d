package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `quorate config --from`.
class RedisConfTest {
    @TempDir
    private Path folder;

    @Test
    void aTranslatedFileIsReadBackAndOtherLinesAreListedWithoutSecrets() throws IOException {
        Files.writeString(folder.resolve("more.conf"), "maxmemory-policy allkeys-lru\nport 7000\n");
        Path conf = Files.writeString(folder.resolve("redis.conf"), """
                # as Debian has it
                bind 127.0.0.1 -::1 10.0.0.5
                port 6379
                daemonize yes
                save 900 1
                requirepass "a b#\\"c"
                masterauth hidden
                min-replicas-to-write 0
                maxmemory 2g
                appendfsync everysec
                hash-max-ziplist-entries 64
                notify-keyspace-events ""
                databases 64
                user app on >secret ~* +@all
                include mo*.conf
                """.replace("\n", "\r\n"), StandardCharsets.UTF_16);

        String text = RedisConf.translate(conf);
        Configuration read =
                Sources.file(Configuration.defaults(), Files.writeString(folder.resolve("quorate.conf"), text));
        assertThat(Stream.of(
                                Keys.HOST,
                                Keys.PORT,
                                Keys.REQUIREPASS,
                                Keys.MAXMEMORY,
                                Keys.MAXMEMORY_POLICY,
                                Keys.DURABILITY,
                                Keys.HASH_ENTRIES)
                        .map(key -> read.print(key)))
                .containsExactly("10.0.0.5", "7000", "a b#\"c", "2000000000", "allkeys-lru", "fsync", "64");
        assertThat(read.userLines()).hasSize(1);
        assertThat(text)
                .contains(
                        "line 4: daemonize yes",
                        "line 5: save 900 1",
                        "line 7: masterauth ...",
                        "line 8: min-replicas-to-write 0",
                        "line 13: databases 64")
                .doesNotContain("hidden");
    }

    @Test
    void theAdviceForALineOfRedisIsTaken() throws IOException {
        Path file = Files.writeString(folder.resolve("quorate.conf"), "bind 0.0.0.0\n");
        assertThatThrownBy(() -> Sources.file(Configuration.defaults(), file))
                .hasMessageContaining("write host = 0.0.0.0");
        assertThat(Sources.file(Configuration.defaults(), Files.writeString(file, "host = 0.0.0.0\n"))
                        .get(Keys.HOST))
                .isEqualTo("0.0.0.0");
    }

    private Configuration translated(String conf) throws IOException {
        String text = RedisConf.translate(Files.writeString(folder.resolve("redis.conf"), conf));
        return Sources.file(Configuration.defaults(), Files.writeString(folder.resolve("quorate.conf"), text));
    }

    @Test
    void aPasswordKeepsItsBytes() throws IOException {
        assertThat(translated("requirepass \"p\\xc3\\xa4ss\"").get(Keys.REQUIREPASS))
                .isEqualTo("päss");
        assertThat(translated("requirepass 'p\\xc3'").get(Keys.REQUIREPASS)).isEqualTo("p\\xc3");
        assertThat(translated("requirepass \"p\\xe4ss\"").userLines().getFirst().words())
                .contains("default", ">päss");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"", "'%s'"})
    void theNameOfADirectiveMayBeInQuotes(String quoted) throws IOException {
        assertThat(translated(quoted.formatted("requirepass") + " a").get(Keys.REQUIREPASS))
                .isEqualTo("a");
        assertThat(translated(quoted.formatted("user") + " default off").userLines())
                .hasSize(1);
        assertThatThrownBy(() -> translated(quoted.formatted("rename-command") + " FLUSHALL \"\""))
                .hasMessageContaining("line 1: rename-command");
    }

    @Test
    void aProtectionIsNeverDropped() {
        assertThatThrownBy(() -> translated("requirepass \"open"))
                .hasMessageContaining("line 1: requirepass")
                .hasMessageNotContaining("open");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rename-command FLUSHALL \"\"",
                "RENAME-COMMAND CONFIG hidden",
                "rename-command KEYS",
                "replicaof 10.0.0.1 6379",
                "slaveof 10.0.0.1 6379",
                "min-replicas-to-write 1",
                "loadmodule /lib/ldap.so",
                "tls-ciphers HIGH",
                "tls-ciphersuites TLS_AES_256_GCM_SHA384",
                "tls-ca-cert-dir /etc/ssl",
                "acl-pubsub-default none",
                "maxmemory 1x",
                "notify-keyspace-events KEAoc",
                "maxclients many",
                "bind 127.0.0.1 ::*",
                "include nowhere/*.conf"
            })
    void aLineWithoutWhichTheNodeIsLessSafeIsRefused(String line) {
        assertThatThrownBy(() -> RedisConf.translate(Files.writeString(folder.resolve("redis.conf"), line)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(line.split(" ", 2)[0].toLowerCase(Locale.ROOT))
                .hasMessageNotContaining("hidden");
    }

    @Test
    void aServerWithOnlyTlsGetsNoPortWithout() throws IOException {
        assertThat(RedisConf.translate(
                        Files.writeString(folder.resolve("redis.conf"), "port 0\ntls-port 6379\ntls-replication yes")))
                .contains("port = -1", "tls-admin-port = 0", "tls-peers = require");
    }

    @Test
    void aUserWithSomeDatabasesIsSwitchedOff() throws IOException {
        assertThat(translated("user app on nopass db=0,1 +@all")
                        .userLines()
                        .getFirst()
                        .words())
                .containsExactly("app", "on", "nopass", "alldbs", "+@all", "off");
    }
}
