package io.quorate.server.tls;

import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.SettingsText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The blocks of a PEM file. Text around the blocks is skipped.
///
/// Whatever cannot be read throws [ConfigurationException].
///
/// @param source the option and the file, for messages
/// @see <a href="https://www.rfc-editor.org/rfc/rfc7468">RFC 7468</a>
record Pem(String source, List<Block> blocks) {
    /// All public authorities together take a quarter of a megabyte.
    private static final int BYTES_MAX = 4 << 20;

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final String CIPHER_HEADER = "DEK-Info:";

    /// @param cipher the value of the header `DEK-Info`, which an encrypted key of OpenSSL's old form has; else empty
    record Block(String label, String cipher, byte[] der) {}

    /// @param option the name under which the user gave the file
    static Pem read(String option, Path file) {
        String source = option + ": " + file;
        return of(source, bytes(source, file));
    }

    static Pem of(String source, byte[] bytes) {
        String text = SettingsText.decoded(bytes);
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        for (int from = 0; begin.find(from); ) {
            String label = begin.group(1);
            from = text.indexOf("-----END " + label + "-----", begin.end());
            if (from < 0) throw wrong(source, "its block " + label + " has no end: the file is cut off");
            blocks.add(block(source, label, text.substring(begin.end(), from)));
        }
        if (blocks.isEmpty()) {
            throw wrong(
                    source,
                    bytes.length == 0
                            ? "is empty"
                            : "has no line -----BEGIN: must be PEM in UTF-8; openssl converts DER and PKCS#12");
        }
        return new Pem(source, List.copyOf(blocks));
    }

    private static byte[] bytes(String source, Path file) {
        // A pipe would block the reading thread for ever.
        if (Files.exists(file) && !Files.isRegularFile(file)) throw wrong(source, "must be a regular file");
        try (InputStream input = Files.newInputStream(file)) {
            byte[] bytes = input.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw wrong(source, "must be at most " + BYTES_MAX + " bytes");
            return bytes;
        } catch (AccessDeniedException _) {
            throw wrong(source, "cannot be read: permission denied");
        } catch (IOException failure) {
            throw wrong(source, Files.exists(file) ? "cannot be read: " + failure.getMessage() : "no such file");
        }
    }

    private static Block block(String source, String label, String body) {
        String cipher = "";
        var digits = new StringBuilder();
        for (String line : body.lines().map(String::strip).toList()) {
            if (line.startsWith(CIPHER_HEADER)) cipher = line.substring(CIPHER_HEADER.length());
            if (line.indexOf(':') < 0) digits.append(line.replaceAll("\\s", ""));
        }
        try {
            return new Block(label, cipher.strip(), Base64.getDecoder().decode(digits.toString()));
        } catch (IllegalArgumentException _) {
            throw wrong(source, "its block " + label + " is damaged: not Base64");
        }
    }

    /// The certificates in the order of the file, at least one.
    List<X509Certificate> certificates() {
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks) {
            if (!block.label.endsWith("CERTIFICATE")) continue;
            try {
                all.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(block.der)));
            } catch (CertificateException | RuntimeException damaged) { // the JDK's parser throws both
                throw wrong("its certificate number " + (all.size() + 1) + " is damaged: " + damaged.getMessage());
            }
        }
        if (all.isEmpty()) throw lacks("certificate");
        return all;
    }

    ConfigurationException lacks(String what) {
        return wrong("has no " + what + ", only "
                + String.join(", ", blocks.stream().map(Block::label).distinct().toList()));
    }

    ConfigurationException wrong(String why) {
        return wrong(source, why);
    }

    private static ConfigurationException wrong(String source, String why) {
        return new ConfigurationException(source + " (" + why + ")");
    }
}
