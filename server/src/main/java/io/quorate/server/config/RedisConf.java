package io.quorate.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Translates a redis.conf into a settings file. As in Redis, the last line of a directive counts.
public final class RedisConf {
    private static final int INCLUDES_MAX = 16;

    private static final String OPEN_DEFAULT = "user default on nopass ~* &* +@all";

    /// A word, plain or in quotes.
    private static final Pattern WORD =
            Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|([^\\s\"']\\S*)");

    private static final Pattern QUOTED_NAME = Pattern.compile("^([\"'])([^\"'\\s]+)\\1");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(x\\p{XDigit}{2}|.)");

    /// In redis.conf `1k` is 1,000 bytes, and `1kb` 1,024.
    private static final Pattern DECIMAL_SIZE = Pattern.compile("(?i)([0-9]{1,9})([kmg])");

    private static final Map<String, String> RENAMED = Map.of(
            "lua-time-limit", "busy-reply-threshold",
            "client-query-buffer-limit", "limits.request-bytes",
            "cluster-announce-ip", "advertise");

    /// Directives that keep clients out, bound them, or keep their writes and events, and so are never dropped.
    private static final Pattern PROTECTING = Pattern.compile("requirepass|aclfile|acl-pubsub-default|rename-command"
            + "|include|loadmodule|bind|port|protected-mode|socket-mark-id|maxclients|maxmemory|proto-max-bulk-len"
            + "|notify-keyspace-events|client-query-buffer-limit|(replica|slave)of|min-(replicas|slaves)-to-write"
            + "|tls-(?!session-|client-|dh-params|prefer-server|auth-clients-user|auto-reload).*");

    private static final Pattern DATABASE_RULE = Pattern.compile("(?i)(?<=[\\s(])(db=[0-9,]*|resetdbs)(?=[\\s)]|$)");

    /// Why directives have no meaning here, by their names.
    private static final List<Map.Entry<String, String>> REASONS = List.of(
            Map.entry(
                    "save|appendonly|append(file|dir)name|dbfilename|rdb.*|aof-.*|auto-aof-.*|no-appendfsync.*|stop-writes.*",
                    "every write is in the commit log; see durability and backup.to"),
            Map.entry("(replica|slave)of", "a node is no read-only replica of Redis; see quorate import --follow"),
            Map.entry(
                    "min-(replicas|slaves)-to-write",
                    "a single node acknowledges writes without a replica; a cluster waits for a majority, see join"),
            Map.entry(
                    "tls-cipher(s|suites)", "a node has only TLS 1.3, and TLS 1.2 with ECDHE and AES-GCM or ChaCha20"),
            Map.entry("tls-ca-cert-dir", "put these certificates into one file, and name it in tls-ca-cert-file"),
            Map.entry(
                    "(replica|slave).*|repl-.*|master.*|primary.*|min-(replicas|slaves).*|cluster-.*",
                    "the cluster arranges its replicas; see join"),
            Map.entry(
                    "daemonize|supervised|pidfile|log.*|syslog.*",
                    "a node stays in the foreground, and logs to its output"),
            Map.entry(
                    "rename-command",
                    "commands cannot be renamed or disabled; deny them to each user instead, as in:"
                            + " user default on >PASSWORD ~* &* +@all -@admin -flushall"),
            Map.entry("loadmodule", "there are no modules, so none checks logins or commands"),
            Map.entry("unixsocket.*", "there are only TCP ports"),
            Map.entry("client-output-buffer-limit", "see limits.output-bytes and limits.subscriber-bytes"),
            Map.entry("io-threads.*", "a node chooses its threads; see the setting io-threads"));

    private final SequencedMap<String, String> settings = new LinkedHashMap<>();
    private final List<String> users = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();

    /// The lines that must not be dropped and cannot be translated, each with its reason.
    private final List<String> refused = new ArrayList<>();

    /// The value of `requirepass` if it is not UTF-8, one byte in each character.
    private @Nullable String binaryPassword;

    private RedisConf() {}

    /// The settings file, with comments on all that is not translated as it stands.
    ///
    /// @throws ConfigurationException if a file cannot be read, or the node would be less safe than Redis
    public static String translate(Path file) {
        var conf = new RedisConf();
        conf.read(file, 0);
        conf.declareDefault();
        if (!conf.refused.isEmpty()) {
            throw new ConfigurationException("config: " + String.join("; ", conf.refused)
                    + " (without such a line the node would be less protected than Redis; mend or remove it)");
        }
        // Redis has no admin port, so the node's must not be a way around TLS.
        if ("-1".equals(conf.settings.get("port"))
                && !conf.settings.getOrDefault("tls-port", "-1").equals("-1"))
            conf.settings.putIfAbsent("tls-admin-port", "0");
        List<String> lines = new ArrayList<>(List.of("# For quorate start --config, translated from a redis.conf."));
        conf.settings.forEach((name, value) -> lines.add(line(name, value)));
        lines.addAll(conf.users);
        if (!conf.notes.isEmpty()) lines.add("\n# Changed:");
        lines.addAll(conf.notes);
        if (!conf.dropped.isEmpty()) lines.add("\n# Without a meaning here:");
        lines.addAll(conf.dropped);
        return String.join("\n", lines) + "\n";
    }

    /// Gives `default` the line that it needs beside other users, or for a password that is no text.
    private void declareDefault() {
        if (users.stream().anyMatch(user -> user.matches("\\S+\\s+([\"']?)default\\1(\\s.*)?"))) return;
        if (binaryPassword != null) {
            users.add(
                    new UserLine("", List.of("default", "on", ">" + binaryPassword, "~*", "&*", "+@all")).asSetting());
        } else if (settings.getOrDefault("requirepass", "").isEmpty()) {
            String aclfile = settings.getOrDefault("aclfile", "");
            if (lacksDefault(aclfile)) {
                throw new ConfigurationException("aclfile: " + aclfile + " has no line for the user default (add '"
                        + OPEN_DEFAULT + "' to keep it open as in Redis, or 'user default off')");
            }
            if (users.isEmpty()) return;
            users.add(OPEN_DEFAULT);
            notes.add("#   user default: as in Redis, it has all rights without a password; to close it, write off");
        }
    }

    /// True if an `aclfile` has users, and `default` is not among them.
    private static boolean lacksDefault(String aclfile) {
        try {
            List<UserLine> lines = aclfile.isEmpty() ? List.of() : UserLine.ofFile(aclfile);
            return !lines.isEmpty()
                    && lines.stream().noneMatch(line -> line.words().getFirst().equals("default"));
        } catch (ConfigurationException _) {
            return false; // The file may be on another machine. The node checks it at its start.
        }
    }

    /// What to write for one line of a redis.conf.
    static String advice(String line, boolean isSecret) {
        var conf = new RedisConf();
        conf.take("", line.strip());
        if (conf.settings.containsKey("durability") && !conf.notes.isEmpty()) return "write durability = buffered";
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
        String text = SettingsText.settings(file.toString(), SettingsFile.bytes(file));
        int number = 0;
        for (String each : text.split("\n", -1)) {
            String line = each.strip();
            String place = file.getFileName() + ", line " + ++number;
            if (line.isEmpty() || line.startsWith("#")) continue;
            if (!SettingsText.isValid(line)) {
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
            // As in Redis, a pattern need not match anything. But Redis may be able to read what is out of reach here.
            throw new ConfigurationException("config: include " + pattern
                    + " (its folder cannot be read, and may hold passwords; name the files, or remove the line)");
        }
        Collections.sort(files);
        return files;
    }

    /// @return nothing if quotes are not closed, or escapes stand for bytes that are no text
    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        for (String word : bytewiseWords(line)) {
            byte[] bytes = word.getBytes(ISO_8859_1);
            words.add(new String(bytes, UTF_8));
            if (!Arrays.equals(words.getLast().getBytes(UTF_8), bytes)) return List.of();
        }
        return words;
    }

    /// @return one byte in each character; nothing if quotes are not closed
    private static List<String> bytewiseWords(String text) {
        String line = new String(text.getBytes(UTF_8), ISO_8859_1);
        if (!WORD.matcher(line).replaceAll("").isBlank()) return List.of();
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

    private void take(String place, String written) {
        // Redis reads the name as it reads any other word, so it may be in quotes.
        String line =
                QUOTED_NAME.matcher(written).replaceFirst(name -> Matcher.quoteReplacement(unescaped(name.group(2))));
        String directive = line.split("\\s", 2)[0].toLowerCase(Locale.ROOT);
        boolean mayBeSecret =
                directive.matches(".*(auth|pass|secret).*|sentinel|user") && !directive.equals("tls-auth-clients");
        String shown = "#   " + place + ": " + (mayBeSecret ? line.replaceFirst("^(\\S+).*", "$1 ...") : line) + ": ";
        List<String> words = words(line);
        Consumer<String> note = text -> notes.add(shown + text);
        List<String> bytewise = bytewiseWords(line);
        if (directive.equals("requirepass")) binaryPassword = null;
        try {
            if (directive.equals("user")) {
                users.add(withAllDatabases(line, note));
            } else if (words.size() >= 2) {
                translate(directive, words.subList(1, words.size()), note);
            } else if (directive.equals("requirepass") && bytewise.size() == 2) {
                settings.remove(directive);
                binaryPassword = bytewise.getLast();
                note.accept("it is no text, so the line of the user default has it");
            } else {
                throw new ConfigurationException("it has no value that can be read");
            }
        } catch (ConfigurationException why) {
            if (PROTECTING.matcher(directive).matches() && !isSwitchedOff(words))
                refused.add(place + ": " + directive + ": " + why.getMessage());
            else dropped.add(shown + why.getMessage());
        }
    }

    /// True for a line such as `min-replicas-to-write 0`, which asks for nothing.
    private static boolean isSwitchedOff(List<String> words) {
        return String.join(" ", words)
                .matches("(?i)(min-\\w+-to-write|socket-mark-id) 0|\\w+of no one|tls-(cipher\\w+|ca-cert-dir) ");
    }

    /// Valkey can confine a user to some databases. Here it would reach all of them, so it is switched off.
    private static String withAllDatabases(String line, Consumer<String> note) {
        String unconfined = DATABASE_RULE.matcher(line).replaceAll("alldbs");
        if (unconfined.equals(line)) return line;
        note.accept("this user is OFF, because it cannot be confined to databases; confine it to keys, and remove off");
        return unconfined + " off";
    }

    /// @throws ConfigurationException with the reason, if the line has no meaning here
    private void translate(String directive, List<String> values, Consumer<String> note) {
        String value = String.join(" ", values);
        switch (directive) {
            case "bind" -> set("host", host(values, note));
            case "port", "tls-port" -> set(directive, value.equals("0") ? "-1" : value);
            case "tls-replication", "tls-cluster" -> {
                if (value.equalsIgnoreCase("yes")) set("tls-peers", "require");
            }
            case "appendfsync" -> {
                set("durability", "fsync"); // the only value with which every node starts
                if (!value.equalsIgnoreCase("always"))
                    note.accept("each write is synced; for the speed of this line, give a single node"
                            + " durability = buffered, or a cluster TABLE ALTER default durability=buffered");
            }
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
        if (host.equals("::"))
            throw new ConfigurationException(
                    "on :: a node serves all addresses of IPv4, too; name one address, or * for all");
        if (all.size() > 1) note.accept("a node has one address, " + host + "; 0.0.0.0 stands for all");
        return host;
    }

    private void set(String name, String value) {
        Sources.find(name).parse(value);
        settings.put(name, value);
    }
}
