package io.quorate.server.authority;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A certificate authority: its own certificate and key, and the certificates that it signs.
///
/// New keys are of the curve P-256, which every client of TLS 1.2 knows. Certificates have the extensions that strict
/// verifiers ask for: key identifiers, basic constraints, key usage, purposes and alternative names.
public final class Authority {
    /// Life of a new authority.
    public static final Duration LIFE = Duration.ofDays(3650);
    /// Usual life of a certificate: the longest that Apple's systems accept.
    public static final Duration CERTIFICATE_LIFE = Duration.ofDays(825);
    /// A certificate's life begins this long before it is made, for machines whose clocks are behind.
    public static final Duration BACKDATED = Duration.ofHours(1);

    private static final int SERIAL_BITS = 127;

    private final Issued own;

    private Authority(Issued own) {
        this.own = own;
    }

    /// A new authority that is valid from now on.
    public static Authority create(String name) {
        Instant from = Instant.now().minus(BACKDATED);
        return create(name, from, from.plus(LIFE));
    }

    /// A new authority with the given life.
    public static Authority create(String name, Instant from, Instant until) {
        KeyPair pair = newKeys();
        try {
            var draft = draft(name(name), name(name), pair.getPublic(), from, until)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new Authority(new Issued(sign(draft, pair.getPrivate()), pair.getPrivate()));
        } catch (IOException | GeneralSecurityException | OperatorCreationException impossible) {
            throw new IllegalStateException("every JDK signs with the curve P-256", impossible);
        }
    }

    /// An existing authority.
    ///
    /// @throws IllegalArgumentException if the certificate is not an authority's, or the key is neither EC nor RSA
    public static Authority of(Issued own) {
        if (own.certificate().getBasicConstraints() < 0) {
            throw new IllegalArgumentException("is not the certificate of an authority");
        }
        if (!List.of("EC", "RSA").contains(own.key().getAlgorithm())) {
            throw new IllegalArgumentException("its key must be EC or RSA");
        }
        return new Authority(own);
    }

    /// The authority's own certificate and key.
    public Issued own() {
        return own;
    }

    /// A new key with a certificate that is valid from now on.
    public Issued issue(Subject subject) {
        Instant from = Instant.now().minus(BACKDATED);
        return issue(subject, from, from.plus(CERTIFICATE_LIFE));
    }

    /// A new key with a certificate of the given life.
    public Issued issue(Subject subject, Instant from, Instant until) {
        KeyPair pair = newKeys();
        return new Issued(certify(subject, pair.getPublic(), from, until), pair.getPrivate());
    }

    /// A certificate for an existing key.
    public X509Certificate certify(Subject subject, PublicKey key, Instant from, Instant until) {
        KeyPurposeId[] purposes = switch (subject.purpose()) {
            case NODE -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            case CLIENT -> new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
        };
        try {
            var issuer = new JcaX509CertificateHolder(own.certificate());
            var draft = draft(issuer.getSubject(), name(subject.name()), key, from, until)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            var issuerKey = SubjectKeyIdentifier.fromExtensions(issuer.getExtensions());
            if (issuerKey != null) {
                var identifier = new AuthorityKeyIdentifier(issuerKey.getKeyIdentifier());
                draft.addExtension(Extension.authorityKeyIdentifier, false, identifier);
            }
            if (!subject.hosts().isEmpty()) {
                draft.addExtension(Extension.subjectAlternativeName, false, subject.alternativeNames());
            }
            return sign(draft, own.key());
        } catch (IOException | GeneralSecurityException | OperatorCreationException failure) {
            throw new IllegalArgumentException("the certificate cannot be signed: " + failure.getMessage(), failure);
        }
    }

    /// A certificate with a random serial number and the identifier of its key, before it is signed.
    private static X509v3CertificateBuilder draft(
            X500Name issuer, X500Name subject, PublicKey key, Instant from, Instant until)
            throws IOException, GeneralSecurityException {
        BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
        var identifier = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
        return new JcaX509v3CertificateBuilder(issuer, serial, Date.from(from), Date.from(until), subject, key)
                .addExtension(Extension.subjectKeyIdentifier, false, identifier);
    }

    private static X509Certificate sign(X509v3CertificateBuilder draft, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        String algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
        var signed = draft.build(new JcaContentSignerBuilder(algorithm).build(key));
        return new JcaX509CertificateConverter().getCertificate(signed);
    }

    /// The name is given as ASN.1, because Bouncy Castle reads a text that begins with `#` as hexadecimal.
    private static X500Name name(String common) {
        return new X500NameBuilder()
                .addRDN(BCStyle.CN, new DERUTF8String(common))
                .build();
    }

    private static KeyPair newKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has the curve P-256", impossible);
        }
    }
}
