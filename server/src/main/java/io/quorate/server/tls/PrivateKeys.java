package io.quorate.server.tls;

import io.quorate.server.config.ConfigurationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// Reads a private key in the forms that OpenSSL writes: PKCS#8 (RFC 5958), PKCS#1 (RFC 8017) and SEC1 (RFC 5915), each
/// plain or encrypted.
final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

    private static final byte[] VERSION = HexFormat.of().parseHex("020100");
    /// The algorithm `rsaEncryption`, without parameters.
    private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
    /// The object identifier `id-ecPublicKey`.
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");
    /// The tag of the curve in a key of SEC1.
    private static final int CURVE = 0xA0;

    private static final Pattern OLD_CIPHER =
            Pattern.compile("(?:AES-(128|192|256)|DES-EDE3)-CBC,(\\p{XDigit}{16,32})");
    private static final int SALT_BYTES = 8;
    private static final int TRIPLE_DES_BYTES = 24;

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
        byte[] der = block.cipher().isEmpty() ? block.der() : decryptOldForm(block, password);
        return switch (block.label()) {
            case "ENCRYPTED PRIVATE KEY" -> decrypt(der, password);
            case "RSA PRIVATE KEY" -> wrap(RSA, der);
            case "EC PRIVATE KEY" -> wrap(Der.sequence(EC, curve(pem, der)), der);
            default -> der;
        };
    }

    private static byte[] wrap(byte[] algorithm, byte[] key) {
        return Der.sequence(VERSION, algorithm, new Der(Der.OCTETS, key).encoded());
    }

    /// The curve that a key names, or else the block before the key.
    private static byte[] curve(Pem pem, byte[] key) throws InvalidKeySpecException {
        for (Der part : Der.parts(key)) if (part.tag() == CURVE) return part.content();
        for (Pem.Block block : pem.blocks()) if (block.label().equals("EC PARAMETERS")) return block.der();
        throw new InvalidKeySpecException("no curve");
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

    /// OpenSSL's old form derives its secret by rounds of MD5 over the last round, the password and the salt.
    private static byte[] decryptOldForm(Pem.Block block, String password) throws GeneralSecurityException {
        Matcher named = OLD_CIPHER.matcher(block.cipher());
        if (!named.matches()) throw new NoSuchAlgorithmException();
        String algorithm = named.group(1) == null ? "DESede" : "AES";
        byte[] secret = new byte[named.group(1) == null ? TRIPLE_DES_BYTES : Integer.parseInt(named.group(1)) / 8];
        byte[] vector = HexFormat.of().parseHex(named.group(2));
        var md5 = MessageDigest.getInstance("MD5");
        byte[] round = {};
        for (int at = 0; at < secret.length; at += round.length) {
            md5.update(round);
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            md5.update(vector, 0, SALT_BYTES);
            round = md5.digest();
            System.arraycopy(round, 0, secret, at, Math.min(round.length, secret.length - at));
        }
        var cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, algorithm), new IvParameterSpec(vector));
        return cipher.doFinal(block.der());
    }
}
