package io.quorate.server.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.config.ConfigurationException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Files as OpenSSL writes them. The script `make` beside the files has made them.
class PemTest {
    private static final String PASSWORD = "sesame";

    static Path file(String name) {
        return Path.of("src/test/resources/io/quorate/server/tls", name);
    }

    private static Pem pem(String name) {
        return Pem.read("option", file(name));
    }

    private static String text(String name) throws IOException {
        return Files.readString(file(name));
    }

    private static List<String> names(Identity identity) {
        return identity.chain().stream().map(Validity::name).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa-pkcs8",
                "rsa-pkcs1",
                "rsa-pkcs8-aes",
                "rsa-pkcs1-aes",
                "ec-pkcs8",
                "ec-sec1",
                "ec-parameters",
                "ec-sec1-des",
                "ed25519-pkcs8"
            })
    void everyFormOfAKeyFindsItsCertificate(String form) {
        String kind = form.substring(0, form.indexOf('-'));
        assertThat(names(Identity.of(pem(kind + ".crt"), pem(form + ".key"), PASSWORD)))
                .containsExactly("'CN=" + kind + "'");
    }

    @Test
    void aPasswordOfTheOldFormIsUtf8() {
        assertThat(names(Identity.of(pem("ec.crt"), pem("ec-sec1-umlaut.key"), "sésam€")))
                .containsExactly("'CN=ec'");
    }

    @Test
    void aKeyWithoutItsCurveTakesThatOfTheFile() throws IOException {
        var key = (ECPrivateKey) PrivateKeys.read(pem("ec-pkcs8.key"), "");
        byte[] bare = new org.bouncycastle.asn1.sec.ECPrivateKey(256, key.getS()).getEncoded();
        var block = new Pem.Block("EC PRIVATE KEY", "", bare);
        Pem.Block curve = pem("ec-parameters.key").blocks().getFirst();

        assertThat(names(Identity.of(pem("ec.crt"), new Pem("key", List.of(curve, block)), "")))
                .containsExactly("'CN=ec'");
        assertThatThrownBy(() -> PrivateKeys.read(new Pem("key", List.of(block)), ""))
                .hasMessageContaining("EC with a named curve");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CAMELLIA-256-CBC,", "AES-256-CBC", "AES-256-CBC,00", "AES-256-CBC,xx"})
    void anUnusableCipherIsNotBlamedOnThePassword(String cipher) throws IOException {
        byte[] key = text("rsa-pkcs1-aes.key").replace("AES-256-CBC,", cipher).getBytes(UTF_8);
        assertThatThrownBy(() -> PrivateKeys.read(Pem.of("key", key), PASSWORD))
                .hasMessageContaining("the key's encryption is damaged or not supported");
    }

    @Test
    void aKeyOfEndlesslyNestedSequencesIsDamaged() {
        byte[] nested = HexFormat.of().parseHex("3080".repeat(500_000));
        assertThatThrownBy(() ->
                        PrivateKeys.read(new Pem("key", List.of(new Pem.Block("EC PRIVATE KEY", "", nested))), ""))
                .hasMessageContaining("the key is damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void oneFileMayHaveEverythingInAnyOrderAndSpelling(String charset) throws IOException {
        String all = "Bag Attributes\n    name: x\n" + text("rsa.crt") + text("ed25519.crt") + "# the key\n"
                + text("ec-parameters.key") + text("ec.crt").indent(4) + "the end";
        for (String mark : charset.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
            Pem pem = Pem.of("all", (mark + all.replace("\n", "\r\n")).getBytes(Charset.forName(charset)));
            assertThat(names(Identity.of(pem, pem, ""))).containsExactly("'CN=ec'", "'CN=ed25519'", "'CN=rsa'");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAByteOrderMarkIsRefused(String charset) throws IOException {
        byte[] bytes = text("rsa.crt").getBytes(Charset.forName(charset));
        assertThatThrownBy(() -> Pem.of("all", bytes))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("must be PEM in UTF-8");
    }

    @Test
    void aChainLeadsThroughItsIntermediateCertificateToTheAuthority() throws Exception {
        Trust trust = Trust.of(pem("rsa.crt").certificates());
        X509Certificate leaf = pem("ec.crt").certificates().getFirst();
        X509Certificate between = pem("ed25519.crt").certificates().getFirst();
        trust.checkClientTrusted(new X509Certificate[] {leaf, between}, "EC");
        assertThatThrownBy(() -> trust.checkClientTrusted(new X509Certificate[] {leaf}, "EC"))
                .hasMessageStartingWith("foreign authority: the certificate 'CN=ec' comes from 'CN=ed25519'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rsa.crt     | ec-sec1.key       |       | the key does not match the certificate 'CN=rsa' of option:
        rsa.crt     | rsa-pkcs8-aes.key |       | the key is encrypted: give its password
        rsa.crt     | rsa-pkcs1-aes.key |       | the key is encrypted: give its password
        rsa.crt     | rsa-pkcs8-aes.key | wrong | the password does not decrypt the key
        rsa.crt     | rsa-pkcs1-aes.key | wrong | the password does not decrypt the key
        rsa.crt     | rsa.crt           |       | has no private key, only CERTIFICATE
        ec-sec1.key | ec-sec1.key       |       | has no certificate, only EC PRIVATE KEY
        make        | ec-sec1.key       |       | must be PEM
        """)
    void aFileThatCannotBeUsedIsNamedWithItsFault(String certificate, String key, String password, String fault) {
        assertThatThrownBy(() -> Identity.of(pem(certificate), pem(key), password == null ? "" : password))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("option: " + file(""))
                .hasMessageContaining(fault);
    }

    @Test
    void damagedFilesAreRefusedWithoutShowingTheKey() throws IOException {
        String key = text("ec-sec1.key");
        String line = key.lines().toList().get(1);
        for (String damaged : List.of(key.substring(0, 100), key.replace(line, "!" + line), key.replace(line, ""))) {
            assertThatThrownBy(() -> PrivateKeys.read(Pem.of("key", damaged.getBytes(UTF_8)), ""))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageMatching("key \\(.*(cut off|damaged).*")
                    .hasMessageNotContaining(line);
        }
    }
}
