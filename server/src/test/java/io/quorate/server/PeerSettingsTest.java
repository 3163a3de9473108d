package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Sources;
import io.quorate.server.guard.Audit;
import io.quorate.server.peer.PeerConfig;
import io.quorate.server.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The settings of the peer port. No port is opened.
class PeerSettingsTest {
    private static Configuration configuration(String... settings) {
        var configuration = Configuration.defaults();
        for (String setting : settings) configuration = Sources.set(configuration, setting);
        return configuration;
    }

    private static PeerConfig of(String... settings) {
        Configuration configuration = configuration(settings);
        return PeerSettings.of(configuration, new Endpoint("localhost", 1), Credentials.of(configuration), Audit.OFF);
    }

    @ParameterizedTest
    @CsvSource({
        "host=0.0.0.0, anybody may connect as a node",
        "host=0.0.0.0 cluster-secret=s cluster-secret-optional=yes, anybody may connect as a node",
        "cluster-secret-former=s requirepass=p, cluster-secret: not set",
        "cluster-secret-optional=yes, cluster-secret: not set",
        "cluster-secret=s cluster-secret-former=t cluster-secret-optional=yes, either a former secret or none",
        "tls-peers=accept, tls-cert-file: not set (tls-peers is accept"
    })
    void settingsThatCannotWorkAreRefused(String settings, String why) {
        assertThatThrownBy(() -> of(settings.split(" ", -1)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @CsvSource({
        "host=0.0.0.0 requirepass=p, false",
        "host=0.0.0.0 cluster-secret=s, false",
        "host=0.0.0.0 protected-mode=no, true",
        "host=127.0.0.1, true"
    })
    void thePortIsOpenOnlyOnLoopbackOrOnRequest(String settings, boolean isOpen) {
        assertThat(of(settings.split(" ", -1)).isOpen()).isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource({
        "region=eu, true",
        "region=eu region-compression=no, false",
        "region=eu tls-peers=accept, false",
        "region=eu tls-peers=require, false",
        "region=eu tls-peers=require region-compression=yes, true"
    })
    void encryptedTrafficIsCompressedOnlyOnRequest(String settings, boolean compresses) {
        assertThat(PeerSettings.compresses(configuration(settings.split(" ", -1))))
                .isEqualTo(compresses);
    }

    @Test
    void tlsProtectsThePortOnlyIfItIsRequired(@TempDir Path folder) throws IOException {
        var authority = Authority.create("test");
        String trusted =
                "tls-ca-cert-file=" + authority.own().write(folder, "ca").certificate();
        Issued.Written node = authority.issue(Subject.node("n1", "localhost")).write(folder, "n1");
        String certificate = "tls-cert-file=" + node.certificate();
        String key = "tls-key-file=" + node.key();
        assertThat(of("host=0.0.0.0", "tls-peers=require", certificate, key, trusted)
                        .isOpen())
                .isFalse();
        assertThatThrownBy(() -> of("host=0.0.0.0", "tls-peers=accept", certificate, key, trusted))
                .hasMessageContaining("anybody may connect as a node");
        assertThatThrownBy(() -> of("tls-peers=require", certificate, key))
                .hasMessageStartingWith("tls-ca-cert-file: not set");
    }
}
