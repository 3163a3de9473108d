package io.quorate.server.authority;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

    private static final String COMMON_NAME = "2.5.4.3";
    private static final String SUBJECT_KEY = "2.5.29.14";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String AUTHORITY_KEY = "2.5.29.35";
    private static final String PURPOSES = "2.5.29.37";
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final String ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
    private static final String RSA_WITH_SHA256 = "1.2.840.113549.1.1.11";

    private static final int SIGNS_HANDSHAKES = 0x80;
    private static final int SIGNS_CERTIFICATES_AND_LISTS = 0x06;
    private static final int SERIAL_BITS = 127;
    private static final int KEY_IDENTIFIER_BYTES = 20;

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
        List<byte[]> extensions = List.of(
                critical(BASIC_CONSTRAINTS, Der.sequence(Der.yes(), Der.integer(BigInteger.ZERO))),
                critical(KEY_USAGE, Der.flags(SIGNS_CERTIFICATES_AND_LISTS)),
                extension(SUBJECT_KEY, Der.octets(identifier(pair.getPublic()))));
        var draft = new Draft(name(name), pair.getPublic(), from, until, extensions);
        return new Authority(new Issued(draft.sign(name(name), pair.getPrivate()), pair.getPrivate()));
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
        byte[] purposes = switch (subject.purpose()) {
            case NODE -> Der.sequence(Der.identifier(SERVER), Der.identifier(CLIENT));
            case CLIENT -> Der.sequence(Der.identifier(CLIENT));
        };
        List<byte[]> extensions = new ArrayList<>(List.of(
                critical(BASIC_CONSTRAINTS, Der.sequence()),
                critical(KEY_USAGE, Der.flags(SIGNS_HANDSHAKES)),
                extension(PURPOSES, purposes),
                extension(SUBJECT_KEY, Der.octets(identifier(key)))));
        byte[] ownIdentifier = own.certificate().getExtensionValue(SUBJECT_KEY);
        if (ownIdentifier != null) {
            byte[] bare = Der.content(Der.content(ownIdentifier));
            extensions.add(extension(AUTHORITY_KEY, Der.sequence(Der.implicit(0, bare))));
        }
        if (!subject.hosts().isEmpty()) extensions.add(extension(ALTERNATIVE_NAMES, subject.encodeHosts()));
        return new Draft(name(subject.name()), key, from, until, extensions)
                .sign(own.certificate().getSubjectX500Principal().getEncoded(), own.key());
    }

    /// A certificate before it is signed.
    private record Draft(byte[] subject, PublicKey key, Instant from, Instant until, List<byte[]> extensions) {
        X509Certificate sign(byte[] issuer, PrivateKey issuerKey) {
            boolean isRsa = issuerKey.getAlgorithm().equals("RSA");
            byte[] algorithm = isRsa
                    ? Der.sequence(Der.identifier(RSA_WITH_SHA256), Der.nothing())
                    : Der.sequence(Der.identifier(ECDSA_WITH_SHA256));
            byte[] signed = Der.sequence(
                    Der.explicit(0, Der.integer(BigInteger.TWO)), // version 3
                    Der.integer(new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE)),
                    algorithm,
                    issuer,
                    Der.sequence(Der.time(from), Der.time(until)),
                    subject,
                    key.getEncoded(),
                    Der.explicit(3, Der.sequence(extensions.toArray(byte[][]::new))));
            try {
                var signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "SHA256withECDSA");
                signature.initSign(issuerKey);
                signature.update(signed);
                byte[] whole = Der.sequence(signed, algorithm, Der.bits(signature.sign()));
                return (X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
            } catch (GeneralSecurityException failure) {
                throw new IllegalArgumentException(
                        "the certificate cannot be signed: " + failure.getMessage(), failure);
            }
        }
    }

    private static byte[] name(String common) {
        return Der.sequence(Der.setOf(Der.sequence(Der.identifier(COMMON_NAME), Der.text(common))));
    }

    private static byte[] extension(String identifier, byte[] value) {
        return Der.sequence(Der.identifier(identifier), Der.octets(value));
    }

    private static byte[] critical(String identifier, byte[] value) {
        return Der.sequence(Der.identifier(identifier), Der.yes(), Der.octets(value));
    }

    private static byte[] identifier(PublicKey key) {
        try {
            return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_IDENTIFIER_BYTES);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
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
