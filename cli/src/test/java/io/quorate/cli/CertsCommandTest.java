package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertsCommandTest {
    private static Run certs(Path folder, String... words) {
        return Run.of(Stream.concat(Stream.of("certs", "--dir", folder.toString()), Stream.of(words))
                .toArray(String[]::new));
    }

    private static Map<String, String> files(Path folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.toList()) files.put(String.valueOf(file.getFileName()), Files.readString(file));
        }
        return files;
    }

    private static X509Certificate signed(Path folder, String name) throws GeneralSecurityException {
        X509Certificate certificate = PemFiles.keyed(folder.resolve(name + ".crt"), folder.resolve(name + ".key"))
                .certificate();
        certificate.verify(PemFiles.certificate(folder.resolve("ca.crt")).getPublicKey());
        return certificate;
    }

    @Test
    void secretsAreForTheirOwnerAndAreNotPrinted(@TempDir Path folder) throws IOException {
        Run made = certs(folder);
        assertThat(made.status()).isZero();
        for (String name : List.of("ca.key", "n3.key", "client.key", "cluster.secret", "app.password", "users.acl")) {
            Path file = folder.resolve(name);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertThat(made.out()).doesNotContain(Files.readString(file).strip());
        }
    }

    @Test
    void aNodeAndAClientAreAddedUnderTheSameAuthority(@TempDir Path folder)
            throws IOException, GeneralSecurityException {
        certs(folder, "a=10.0.0.1");
        Map<String, String> before = files(folder);
        assertThat(certs(folder, "b=10.0.0.2,b.example.com", "--client", "billing")
                        .status())
                .isZero();
        assertThat(files(folder)).containsAllEntriesOf(before).containsKey("b.conf");
        assertThat(signed(folder, "b").getSubjectAlternativeNames())
                .contains(List.of(7, "10.0.0.2"), List.of(2, "b.example.com"), List.of(2, "localhost"));
        assertThat(signed(folder, "billing").getExtendedKeyUsage()).hasSize(1);
    }

    @Test
    void aRenewalChangesOnlyTheCertificates(@TempDir Path folder) throws IOException, GeneralSecurityException {
        certs(folder, "a=10.0.0.1", "--days", "1");
        Map<String, String> kept = files(folder);
        kept.keySet().removeAll(List.of("a.crt", "client.crt"));
        X509Certificate former = signed(folder, "a");
        assertThat(certs(folder, "--renew", "--days", "100").status()).isZero();
        assertThat(files(folder)).containsAllEntriesOf(kept);
        X509Certificate renewed = signed(folder, "a");
        assertThat(Duration.between(
                        renewed.getNotBefore().toInstant(),
                        renewed.getNotAfter().toInstant()))
                .hasDays(100);
        assertThat(renewed.getSubjectAlternativeNames()).containsExactlyElementsOf(former.getSubjectAlternativeNames());
        assertThat(signed(folder, "client").getExtendedKeyUsage()).hasSize(1);
        certs(folder, "--renew", "a=10.0.0.9");
        assertThat(signed(folder, "a").getSubjectAlternativeNames())
                .contains(List.of(7, "10.0.0.9"))
                .doesNotContain(List.of(7, "10.0.0.1"));
    }

    @ParameterizedTest
    @CsvSource({
        "--days 5, has an authority already",
        "n4 n1, a certificate or a key of n1 already",
        "n4 N4, is used twice",
        "ca, that of the authority",
        "../n4, must be 1 to 64 letters",
        "n4=10.0.0.4:6379, host '10.0.0.4:6379'",
        "n4=, host ''",
        "n4 --days 0, must be 1 to 3650",
        "--renew n4, no certificate of n4",
        "--renew ca, no certificate of ca",
        "--renew client=10.0.0.1, is a client"
    })
    void aRefusalIsOneLineAndChangesNothing(String words, String why, @TempDir Path folder) throws IOException {
        certs(folder);
        Map<String, String> before = files(folder);
        Run refused = certs(folder, words.split(" ", -1));
        assertThat(refused.status()).isNotZero();
        assertThat(refused.err()).contains(why).hasLineCount(1);
        assertThat(files(folder)).isEqualTo(before);
    }

    @Test
    void anAuthorityWithoutItsKeyIsNotReplaced(@TempDir Path folder) throws IOException {
        certs(folder);
        Files.delete(folder.resolve("ca.key"));
        Map<String, String> before = files(folder);
        assertThat(certs(folder, "n4").err()).contains("ca.key: no such file");
        assertThat(files(folder)).isEqualTo(before);
    }
}
