package io.quorate.server.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.server.config.ConfigurationException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/// Reads fuzzed bytes as a file with certificates and a key. The file must be read, or refused in one line.
public final class PemFuzz {
    private static final List<String> LABELS =
            List.of("CERTIFICATE", "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY");

    private PemFuzz() {}

    /// @param data the first byte says whether the rest is a file, or the content of a block with one of the labels
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length < 2) return;
        byte[] rest = Arrays.copyOfRange(data, 1, data.length);
        int form = data[0] & 7;
        byte[] file = form < LABELS.size() ? block(LABELS.get(form), rest) : rest;
        readOrRefuse(() -> Pem.of("fuzzed", file).certificates());
        readOrRefuse(() -> PrivateKeys.read(Pem.of("fuzzed", file), (data[0] & 8) == 0 ? "" : "password"));
    }

    private static byte[] block(String label, byte[] content) {
        String digits = Base64.getMimeEncoder().encodeToString(content);
        return ("-----BEGIN " + label + "-----\n" + digits + "\n-----END " + label + "-----\n").getBytes(US_ASCII);
    }

    private static void readOrRefuse(Runnable read) {
        try {
            read.run();
        } catch (ConfigurationException refused) {
            if (String.valueOf(refused.getMessage()).lines().count() != 1)
                throw new AssertionError("not one line", refused);
        }
    }
}
