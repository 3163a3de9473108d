package io.quorate.server.config;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Translates a redis.conf into a settings file. As in Redis, the last line of a directive counts.
public final class RedisConf {
    private static final int INCLUDES_MAX = 16;

    /// A word, plain or in quotes.
    private static final Pattern WORD =
            Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|([^\\s\"']\\S*)");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(x\\p{XDigit}{2}|.)");

    /// In redis.conf `1k` is 1,000 bytes, and `1kb` 1,024.
    private static final Pattern DECIMAL_SIZE = Pattern.compile("(?i)([0-9]{1,9})([kmg])");

    private static final Map<String, String> RENAMED = Map.of(
            "lua-time-limit", "busy-reply-threshold",
            "client-query-buffer-limit", "limits.request-bytes",
            "cluster-announce-ip", "advertise");

    /// Why directives have no meaning here, by their names.
    private static final List<Map.Entry<String, String>> REASONS = List.of(
            Map.entry(
                    "save|appendonly|append(file|dir)name|dbfilename|rdb.*|aof-.*|auto-aof-.*|no-appendfsync.*|stop-writes.*",
                    "every write is in the commit log; see durability and backup.to"),
            Map.entry(
                    "(replica|slave).*|repl-.*|master.*|primary.*|min-(replicas|slaves).*|cluster-.*",
                    "the cluster arranges its replicas; see join"),
            Map.entry(
                    "daemonize|supervised|pidfile|log.*|syslog.*",
                    "a node stays in the foreground, and logs to its output"),
            Map.entry(
                    "rename-command",
                    "this command is NOT renamed or disabled here; take it from users by their rules"),
            Map.entry("loadmodule", "there are no modules"),
            Map.entry("unixsocket.*", "there are only TCP ports"),
            Map.entry("client-output-buffer-limit", "see limits.output-bytes and limits.subscriber-bytes"),
            Map.entry("io-threads.*", "a node chooses its threads; see the setting io-threads"));

    private final SequencedMap<String, String> settings = new LinkedHashMap<>();
    private final List<String> users = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    private RedisConf() {}

    /// The settings file, with comments on all that is not translated as it stands.
    ///
    /// @throws ConfigurationException if a file cannot be read
    public static String translate(Path file) {
        var conf = new RedisConf();
        conf.read(file, 0);
        List<String> lines = new ArrayList<>(List.of("# For quorate start --config, translated from a redis.conf."));
        conf.settings.forEach((name, value) -> lines.add(line(name, value)));
        lines.addAll(conf.users);
        if (!conf.notes.isEmpty()) lines.add("\n# Changed:");
        lines.addAll(conf.notes);
        if (!conf.dropped.isEmpty()) lines.add("\n# Without a meaning here:");
        lines.addAll(conf.dropped);
        return String.join("\n", lines) + "\n";
    }

    /// What to write for one line of a redis.conf.
    static String advice(String line, boolean isSecret) {
        var conf = new RedisConf();
        conf.take("", line.strip());
        if (conf.settings.isEmpty()) return "it has no meaning here, and quorate config --from translates such a file";
        var setting = conf.settings.firstEntry();
        return "write "
                + line(setting.getKey(), isSecret ? "..." : setting.getValue()).replace("= ...", "= \"...\"");
    }

    private static String line(String name, String value) {
        boolean isPlain = value.matches("[\\w.-]+")
                && !value.equals("null")
                && !Sources.find(name).isSecret();
        return name + " = " + (isPlain ? value : ConfigUtil.quoteString(value));
    }

    private void read(Path file, int depth) {
        if (depth > INCLUDES_MAX) throw new ConfigurationException("config: " + file + " (includes itself)");
        byte[] bytes = SettingsFile.bytes(file);
        String text = SettingsText.decoded(bytes);
        if (text.indexOf('\0') >= 0)
            throw new ConfigurationException("config: " + file + " (contains zero bytes; must be a text file)");
        int number = 0;
        for (String each : text.split("\n", -1)) {
            String line = each.strip();
            String place = file.getFileName() + ", line " + ++number;
            if (line.isEmpty() || line.startsWith("#")) continue;
            if (SettingsText.isGuessed(bytes) && !line.chars().allMatch(letter -> letter < 128)) {
                throw new ConfigurationException("config: " + place + " is not UTF-8: save the file as UTF-8");
            }
            List<String> words = words(line);
            if (words.size() != 2 || !words.getFirst().equalsIgnoreCase("include")) take(place, line);
            else for (Path included : matching(file.resolveSibling(words.getLast()))) read(included, depth + 1);
        }
    }

    private static List<Path> matching(Path pattern) {
        String name = String.valueOf(pattern.getFileName());
        if (!name.matches(".*[*?\\[].*")) return List.of(pattern);
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(pattern.toAbsolutePath().resolveSibling(""), name)) {
            found.forEach(files::add);
        } catch (IOException | IllegalArgumentException _) {
            // As in Redis, a pattern need not match anything.
        }
        Collections.sort(files);
        return files;
    }

    /// @return nothing if quotes are not closed, or escapes stand for bytes that are no text
    private static List<String> words(String line) {
        if (!WORD.matcher(line).replaceAll("").isBlank() || line.matches(".*\\\\x[89a-fA-F]\\p{XDigit}.*"))
            return List.of();
        return WORD.matcher(line)
                .results()
                .map(word -> word.group(1) != null
                        ? unescaped(word.group(1))
                        : word.group(2) != null ? word.group(2).replace("\\'", "'") : word.group(3))
                .toList();
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> {
            String code = escape.group(1);
            int control = "nrtba".indexOf(code);
            char letter = code.length() > 1
                    ? (char) Integer.parseInt(code.substring(1), 16)
                    : control < 0 ? code.charAt(0) : "\n\r\t\b\007".charAt(control);
            return Matcher.quoteReplacement(String.valueOf(letter));
        });
    }

    private void take(String place, String line) {
        String directive = line.split("\\s", 2)[0].toLowerCase(Locale.ROOT);
        boolean mayBeSecret = directive.matches(".*(auth|pass|secret).*|rename-command|sentinel|user")
                && !directive.equals("tls-auth-clients");
        String shown = "#   " + place + ": "
                + (mayBeSecret
                        ? line.replaceFirst(
                                directive.startsWith("rename") ? "^(\\S+\\s+\\S+).*" : "^(\\S+).*", "$1 ...")
                        : line)
                + ": ";
        List<String> words = words(line);
        if (directive.equals("user")) {
            users.add(line);
        } else if (words.size() < 2) {
            dropped.add(shown + "it has no value that can be read");
        } else {
            try {
                translate(directive, words.subList(1, words.size()), note -> notes.add(shown + note));
            } catch (ConfigurationException refused) {
                dropped.add(shown + refused.getMessage());
            }
        }
    }

    /// @throws ConfigurationException with the reason, if the line has no meaning here
    private void translate(String directive, List<String> values, Consumer<String> note) {
        String value = String.join(" ", values);
        switch (directive) {
            case "bind" -> set("host", host(values, note));
            case "port", "tls-port" -> set(directive, value.equals("0") ? "-1" : value);
            case "appendfsync" -> set("durability", value.equalsIgnoreCase("always") ? "fsync" : "buffered");
            case "dir" -> {
                set("data", value.replaceFirst("/*$", "/quorate"));
                note.accept("a node needs a folder of its own");
            }
            default -> {
                String name = RENAMED.getOrDefault(directive, directive.replace("ziplist", "listpack"));
                boolean isKey =
                        Keys.all().stream().anyMatch(key -> key.name().equals(name)) && !name.equals("io-threads");
                if (!isKey) {
                    throw new ConfigurationException(REASONS.stream()
                            .filter(each -> directive.matches(each.getKey()))
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse("there is no such setting"));
                }
                set(name, Sources.find(name).kind() instanceof Kind.Bytes ? bytes(value) : value);
                if (name.equals("maxmemory") && !value.equals("0"))
                    note.accept("this bounds the keys and values of the table default, on disk");
            }
        }
    }

    private static String bytes(String value) {
        Matcher size = DECIMAL_SIZE.matcher(value);
        return size.matches()
                ? size.group(1) + "000".repeat(1 + "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT)))
                : value;
    }

    /// A node has one address: all of the machine, or else the first one that other machines reach.
    private static String host(List<String> addresses, Consumer<String> note) {
        List<String> all = addresses.stream()
                .map(address -> address.replaceFirst("^-", "")
                        .replaceFirst("^\\*$", "0.0.0.0")
                        .replace("::*", "::"))
                .toList();
        String host = all.contains("0.0.0.0")
                ? "0.0.0.0"
                : all.stream()
                        .filter(address -> !address.matches("127\\..*|::1|localhost"))
                        .findFirst()
                        .orElse(all.getFirst());
        if (all.size() > 1) note.accept("a node has one address, " + host + "; 0.0.0.0 stands for all");
        return host;
    }

    private void set(String name, String value) {
        Sources.find(name).parse(value);
        settings.put(name, value);
    }
}
