package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ClientSettingsTest {
    private static final ClientSettings PLAIN = ClientSettings.of("127.0.0.1:1");
    private static final Authority AUTHORITY = Authority.create("test");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesMayHaveAByteOrderMarkAndTheLineEndsOfWindows(String encoding) throws IOException {
        Issued own = AUTHORITY.issue(Subject.client("app"));
        Charset charset = Charset.forName(encoding);
        String both = "\ufeff" + (own.keyPem() + own.certificatePem()).replace("\n", "\r\n");
        Path pem = Files.writeString(folder.resolve("both.pem"), both, charset);
        Path password = Files.writeString(folder.resolve("password"), "\ufeff marked \u00e9\r\n", charset);

        ClientSettings settings = PLAIN.withCertificate(pem, pem).withPasswordFile("app", password);

        assertThat(settings.password()).isEqualTo(" marked \u00e9");
        assertThat(settings.tls()).isTrue();
        assertThat(List.of(settings, settings.certificates()).toString()).doesNotContain("marked", "PRIVATE");
    }

    /// @param frameBytes the bytes of PKCS #8 in front of the bare key
    @ParameterizedTest
    @CsvSource({"RSA,2048,26", "EC,256,28"})
    void keysInTheOlderFormsOfOpensslAreRead(String algorithm, int bits, int frameBytes) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        byte[] framed = pair.getPrivate().getEncoded();
        String bare = Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(framed, frameBytes, framed.length));
        String label = algorithm + " PRIVATE KEY-----\n";
        String pem = "-----BEGIN " + label + bare + "\n-----END " + label;
        var certificate =
                AUTHORITY.certify(Subject.client("app"), pair.getPublic(), Instant.EPOCH, Instant.EPOCH.plusSeconds(1));

        assertThat(Pem.key(pem, certificate).getEncoded()).isEqualTo(framed);
    }

    @Test
    void aFileThatCannotBeUsedIsNamedWithTheCause() throws IOException {
        Issued.Written one = AUTHORITY.issue(Subject.client("one")).write(folder, "one");
        Issued.Written two = AUTHORITY.issue(Subject.client("two")).write(folder, "two");
        Path lines = Files.writeString(folder.resolve("lines"), "marked\nsecond\n");
        Path empty = Files.writeString(folder.resolve("empty"), "\n");
        Path locked = Files.writeString(folder.resolve("locked"), "-----BEGIN ENCRYPTED PRIVATE KEY-----\n");

        assertRefused(() -> PLAIN.withAuthority(folder.resolve("none")), "none: no such file");
        assertRefused(() -> PLAIN.withAuthority(one.key()), "one.key has no certificate");
        assertRefused(() -> PLAIN.withCertificate(one.certificate(), two.key()), "is not the key of the certificate");
        assertRefused(() -> PLAIN.withCertificate(one.certificate(), lines), "lines has no private key");
        assertRefused(() -> PLAIN.withCertificate(one.certificate(), locked), "locked has an encrypted key");
        assertRefused(() -> PLAIN.withPasswordFile(null, lines), "lines has several lines");
        assertRefused(() -> PLAIN.withPasswordFile(null, empty), "empty is empty");
        assertRefused(() -> PLAIN.withAuthority(one.certificate()).withTls(false), "TLS is off");
    }

    private static void assertRefused(ThrowingCallable call, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(call)
                .withMessageContaining(cause)
                .withMessageNotContaining("marked");
    }
}
