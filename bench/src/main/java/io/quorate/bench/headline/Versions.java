package io.quorate.bench.headline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The versions of the compared programs on the path.
final class Versions {
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,4})\\.\\d+\\.\\d+");

    private Versions() {}

    /// @throws IOException if one is missing or too old
    static String ofPeers() throws IOException {
        var _ = of("redis-benchmark", "redis", 7);
        return String.join(
                ", ",
                of("redis-server", "Redis", 8),
                of("valkey-server", "Valkey", 8),
                of("kvrocks", "Kvrocks", 2),
                of("etcd", "etcd", 3));
    }

    private static String of(String program, String title, int majorMin) throws IOException {
        return parse(said(program), title, majorMin)
                .orElseThrow(() -> new IOException("needs " + program + " of " + title + " " + majorMin
                        + " or newer on the path; or install micromamba, with which ./quorate fetches it"));
    }

    /// The title with the version. Empty if that is too old, or of another product: Valkey has a `redis-server`, too.
    static Optional<String> parse(String said, String title, int majorMin) {
        Matcher number = NUMBER.matcher(said);
        boolean isFit = said.toLowerCase(Locale.ROOT).contains(title.toLowerCase(Locale.ROOT))
                && number.find()
                && Integer.parseInt(number.group(1)) >= majorMin;
        return isFit ? Optional.of(title + " " + number.group()) : Optional.empty();
    }

    private static String said(String program) {
        try (var output = new ProcessBuilder(program, "--version")
                .redirectErrorStream(true)
                .start()
                .getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException missing) {
            return "";
        }
    }
}
