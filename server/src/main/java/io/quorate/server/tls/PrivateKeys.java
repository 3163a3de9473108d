package io.quorate.server.tls;

import io.quorate.server.config.ConfigurationException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/// Reads a private key in the forms that OpenSSL writes: PKCS#8 (RFC 5958), PKCS#1 (RFC 8017) and SEC1 (RFC 5915), each
/// plain or encrypted.
final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    private PrivateKeys() {}

    /// The first key of a file.
    ///
    /// @param password empty if none is given
    /// @throws ConfigurationException if there is none that can be used
    static PrivateKey read(Pem pem, String password) {
        Pem.Block block = pem.blocks().stream()
                .filter(each -> each.label().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> pem.lacks("private key"));
        boolean isEncrypted =
                block.label().startsWith("ENCRYPTED") || !block.cipher().isEmpty();
        if (isEncrypted && password.isEmpty()) {
            throw pem.wrong("the key is encrypted: give its password with tls-key-file-pass-file or"
                    + " tls-key-file-pass, or decrypt it with openssl pkey");
        }
        try {
            return key(inPkcs8(pem, block, password));
        } catch (NoSuchAlgorithmException | IOException _) {
            throw pem.wrong("the key's encryption is damaged or not supported: convert it with openssl pkcs8 -topk8"
                    + " -v2 aes-256-cbc");
        } catch (GeneralSecurityException | RuntimeException _) { // their messages might show parts of the key
            throw pem.wrong(
                    isEncrypted
                            ? "the password does not decrypt the key"
                            : "the key is damaged, or is none of RSA, EC with a named curve, and EdDSA");
        }
    }

    private static byte[] inPkcs8(Pem pem, Pem.Block block, String password)
            throws GeneralSecurityException, IOException {
        return switch (block.label()) {
            case "ENCRYPTED PRIVATE KEY" -> decrypt(block.der(), password);
            case "RSA PRIVATE KEY" -> OldKeyForms.rsa(block, password);
            case "EC PRIVATE KEY" -> OldKeyForms.ec(pem, block, password);
            default -> block.der();
        };
    }

    private static PrivateKey key(byte[] pkcs8) throws GeneralSecurityException {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (InvalidKeySpecException _) {
                // A key of another algorithm.
            }
        }
        throw new InvalidKeySpecException("no known algorithm");
    }

    private static byte[] decrypt(byte[] der, String password) throws GeneralSecurityException, IOException {
        var encrypted = new EncryptedPrivateKeyInfo(der);
        var secret = SecretKeyFactory.getInstance(encrypted.getAlgName())
                .generateSecret(new PBEKeySpec(password.toCharArray()));
        var cipher = Cipher.getInstance(encrypted.getAlgName());
        cipher.init(Cipher.DECRYPT_MODE, secret, encrypted.getAlgParameters());
        return cipher.doFinal(encrypted.getEncryptedData());
    }
}
