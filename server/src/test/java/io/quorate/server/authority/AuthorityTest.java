package io.quorate.server.authority;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorityTest {
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    private final Authority authority = Authority.create("test");

    private void validate(X509Certificate certificate) throws GeneralSecurityException {
        var parameters =
                new PKIXParameters(Set.of(new TrustAnchor(authority.own().certificate(), null)));
        parameters.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)), parameters);
    }

    @Test
    void aNodeIsServerAndClientUnderItsHosts() throws GeneralSecurityException {
        X509Certificate node = authority
                .issue(Subject.node("n1", "db.example.com", "10.0.0.1", "::1"))
                .certificate();
        validate(node);
        assertThat(node.getExtendedKeyUsage()).containsExactly(SERVER, CLIENT);
        assertThat(node.getSubjectAlternativeNames())
                .containsExactly(List.of(2, "db.example.com"), List.of(7, "10.0.0.1"), List.of(7, "0:0:0:0:0:0:0:1"));
        assertThat(node.getBasicConstraints()).isNegative();
        assertThat(node.getNonCriticalExtensionOIDs()).contains("2.5.29.14", "2.5.29.35"); // key identifiers
    }

    @Test
    void aClientIsNoServer() throws GeneralSecurityException {
        X509Certificate client = authority.issue(Subject.client("app")).certificate();
        validate(client);
        assertThat(client.getExtendedKeyUsage()).containsExactly(CLIENT);
        assertThat(client.getSubjectAlternativeNames()).isNull();
    }

    @Test
    void anotherAuthorityOfTheSameNameIsForeign() {
        X509Certificate foreign =
                Authority.create("test").issue(Subject.client("app")).certificate();
        assertThatThrownBy(() -> validate(foreign)).isInstanceOf(CertPathValidatorException.class);
    }

    @Test
    void datesOnBothSidesOf2050AndLongListsAreEncoded() throws GeneralSecurityException {
        var from = Instant.parse("2020-01-02T03:04:05Z");
        var until = Instant.parse("2150-01-01T00:00:00Z");
        String[] hosts = IntStream.range(0, 100).mapToObj(i -> "host-" + i).toArray(String[]::new);
        X509Certificate node =
                authority.issue(Subject.node("knöt, \"1\"", hosts), from, until).certificate();
        validate(node);
        assertThat(node.getNotBefore()).isEqualTo(from);
        assertThat(node.getNotAfter()).isEqualTo(until);
        assertThat(node.getSubjectAlternativeNames()).hasSize(100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"#0c0161", "\\a", "a,O=b"})
    void aNameIsTakenLiterally(String name) throws InvalidNameException {
        X509Certificate client = authority.issue(Subject.client(name)).certificate();
        assertThat(new LdapName(client.getSubjectX500Principal().getName()).getRdns())
                .map(Rdn::getValue)
                .containsExactly(name);
    }

    @Test
    void anAuthorityThatOpenSslMadeSignsWithRsa() throws GeneralSecurityException {
        Path files = Path.of("src/test/resources/io/quorate/server/tls");
        PemFiles.Keyed own = PemFiles.keyed(files.resolve("rsa.crt"), files.resolve("rsa-pkcs1.key"));
        X509Certificate client = Authority.of(new Issued(own.certificate(), own.key()))
                .issue(Subject.client("app"))
                .certificate();
        client.verify(own.certificate().getPublicKey());
        assertThat(client.getIssuerX500Principal().getEncoded())
                .isEqualTo(own.certificate().getSubjectX500Principal().getEncoded());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "db:6379", "10.0.0.256", "10.1", "a..b", "a.*", "bücher.example", "a_b"})
    void aHostThatNoVerifierWouldMatchIsRefused(String host) {
        assertThatThrownBy(() -> Subject.node("n1", host)).hasMessageStartingWith("host '" + host + "' (must be");
    }

    @Test
    void onlyItsOwnerReadsAKey(@TempDir Path folder) throws IOException {
        Issued.Written files = authority.own().write(folder, "ca");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.key())))
                .isEqualTo("rw-------");
        assertThat(files.certificate()).content().startsWith("-----BEGIN CERTIFICATE-----\n");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("ca.crt", "ca.key");
    }
}
