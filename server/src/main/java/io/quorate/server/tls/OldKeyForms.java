package io.quorate.server.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;

/// Converts keys of PKCS#1 and SEC1, plain or encrypted, to PKCS#8, which is the only form that the JDK reads.
///
/// A node with a key of PKCS#8 never loads this class, and so does not wait for the JVM to verify the signed
/// jars of Bouncy Castle.
final class OldKeyForms {
    private static final Pattern CIPHER = Pattern.compile("([\\w-]+),((?:\\p{XDigit}{16}){1,2})");

    private OldKeyForms() {}

    static byte[] rsa(Pem.Block block, String password) throws GeneralSecurityException, IOException {
        var algorithm = new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
        return new PrivateKeyInfo(algorithm, decrypt(block, password)).getEncoded();
    }

    /// The curve is the one that the key names, or else that of the file's block `EC PARAMETERS`.
    static byte[] ec(Pem pem, Pem.Block block, String password) throws GeneralSecurityException, IOException {
        byte[] key = decrypt(block, password);
        ASN1Encodable curve = ECPrivateKey.getInstance(key).getParametersObject();
        for (Pem.Block other : pem.blocks()) {
            if (curve == null && other.label().equals("EC PARAMETERS"))
                curve = ASN1ObjectIdentifier.getInstance(other.der());
        }
        return new PrivateKeyInfo(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve), key).getEncoded();
    }

    /// @throws IOException if the cipher is unknown
    /// @throws GeneralSecurityException if the password is wrong
    private static byte[] decrypt(Pem.Block block, String password) throws GeneralSecurityException, IOException {
        if (block.cipher().isEmpty()) return block.der();
        Matcher named = CIPHER.matcher(block.cipher());
        if (!named.matches()) throw new IOException("not a cipher and its initialization vector");
        // OpenSSL hashes the password's UTF-8, and Bouncy Castle the low byte of each character.
        var bytes = new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        try {
            return new BcPEMDecryptorProvider(bytes.toCharArray())
                    .get(named.group(1))
                    .decrypt(block.der(), HexFormat.of().parseHex(named.group(2)));
        } catch (IOException failure) {
            if (failure.getCause() instanceof InvalidCipherTextException) throw new GeneralSecurityException(failure);
            throw failure;
        }
    }
}
