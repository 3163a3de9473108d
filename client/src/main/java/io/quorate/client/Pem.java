package io.quorate.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads certificates and private keys from PEM text. Each `IllegalArgumentException` has a message that goes behind
/// the name of the file.
///
/// @see <a href="https://www.rfc-editor.org/rfc/rfc7468">RFC 7468</a>
final class Pem {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*+)-----END CERTIFICATE-----");
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]*+)-----END \\1PRIVATE KEY-----");

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_ZERO = {0x02, 0x01, 0x00};

    private Pem() {}

    /// All certificates of a text, in its order; at least one.
    static List<X509Certificate> certificates(String text) {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Matcher block = CERTIFICATE.matcher(text); block.find(); ) {
                var bytes = new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)));
                certificates.add((X509Certificate) factory.generateCertificate(bytes));
            }
        } catch (CertificateException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException("has a damaged certificate", malformed);
        }
        if (certificates.isEmpty()) throw new IllegalArgumentException("has no certificate in PEM form");
        return certificates;
    }

    /// The private key of a certificate, from PKCS #8, PKCS #1 or SEC 1.
    static PrivateKey key(String text, X509Certificate certificate) {
        if (text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED")) {
            throw new IllegalArgumentException("has an encrypted key (openssl pkey writes it without a passphrase)");
        }
        Matcher block = KEY.matcher(text);
        if (!block.find()) throw new IllegalArgumentException("has no private key in PEM form");
        PublicKey open = certificate.getPublicKey();
        try {
            byte[] bytes = Base64.getMimeDecoder().decode(block.group(2));
            var spec = new PKCS8EncodedKeySpec(block.group(1).isEmpty() ? bytes : wrapped(bytes, open));
            PrivateKey key = KeyFactory.getInstance(open.getAlgorithm()).generatePrivate(spec);
            if (isPair(key, open)) return key;
        } catch (GeneralSecurityException | IllegalArgumentException unusable) {
            // The cause is left out: it may quote the key.
        }
        throw new IllegalArgumentException("has a key that is damaged, or is not the key of the certificate");
    }

    /// A bare key in the frame of PKCS #8 (RFC 5208, section 5), which names the algorithm as the public key does.
    private static byte[] wrapped(byte[] bare, PublicKey open) {
        byte[] described = open.getEncoded();
        int start = 2 + (described[1] < 0 ? described[1] & 0x7f : 0);
        byte[] algorithm = Arrays.copyOfRange(described, start, start + 2 + described[start + 1]);
        return element(SEQUENCE, VERSION_ZERO, algorithm, element(OCTET_STRING, bare));
    }

    private static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0x7f) out.write(length > 0xff ? 0x82 : 0x81);
        if (length > 0xff) out.write(length >> 8);
        out.write(length);
        for (byte[] part : parts) out.writeBytes(part);
        return out.toByteArray();
    }

    private static boolean isPair(PrivateKey key, PublicKey open) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (open.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> open.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(VERSION_ZERO);
        byte[] signed = signature.sign();
        signature.initVerify(open);
        signature.update(VERSION_ZERO);
        return signature.verify(signed);
    }
}
