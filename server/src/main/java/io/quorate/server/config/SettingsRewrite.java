package io.quorate.server.config;

import io.quorate.storage.SyncedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes settings into a user's settings file, for `CONFIG REWRITE`. All other lines stay as they are.
///
/// A setting replaces the value on its own line, or else is added at the end, where it counts in HOCON, whatever stands
/// above. The new text is read back before it replaces the file: so it says what was meant, and nothing else changes.
final class SettingsRewrite {
    private static final String HEADING = "# Written by CONFIG REWRITE";

    private final Path file;
    private final Map<String, String> settings;

    /// The lines that the file is to have for users.
    private final List<String> users;

    private SettingsRewrite(Path file, Map<String, String> settings, List<String> users) {
        this.file = file;
        this.users = users;
        this.settings = settings;
    }

    /// Writes settings into a file. They survive a loss of power when this returns.
    ///
    /// @param settings the values to write, by key
    /// @param users the users to write; empty to leave those of the file
    /// @throws ConfigurationException if the file cannot be read, or has a form in which the settings cannot
    ///     be written
    /// @throws IOException if it cannot be written; it is then unchanged
    static void write(Path file, Map<String, String> settings, Optional<List<UserLine>> users) throws IOException {
        Path real = file.toRealPath(); // a link stays a link
        List<String> lines = users.map(SettingsRewrite::lines).orElseGet(() -> usersIn(real));
        new SettingsRewrite(real, settings, lines).write();
    }

    private static List<String> lines(List<UserLine> users) {
        return users.stream().map(UserLine::asSetting).sorted().toList();
    }

    private static List<String> usersIn(Path file) {
        List<UserLine> users = new ArrayList<>();
        SettingsFile.read(file, users::add);
        return lines(users);
    }

    private void write() throws IOException {
        Map<String, String> before = SettingsFile.read(file);
        Map<String, String> after = new HashMap<>(before);
        after.putAll(settings);
        boolean hasOtherUsers = !usersIn(file).equals(users);
        if (after.equals(before) && !hasOtherUsers) return;
        String text = hasOtherUsers ? withUsers(text()) : text();
        Path next = file.resolveSibling(file.getFileName() + ".rewrite");
        try {
            Files.deleteIfExists(next);
            // First in place; at the end if a later line, an object or an included file overrides that.
            if (!says(next, inPlace(text), after) && !says(next, atEnd(text, settings), after)) {
                List<String> names = new ArrayList<>(settings.keySet());
                if (hasOtherUsers) names.add("the users");
                throw new ConfigurationException("the settings cannot be added to " + file + ": set "
                        + String.join(", ", names) + " there by hand");
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
        SyncedFiles.syncFolder(file.resolveSibling(""));
    }

    private String text() throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Files.readAllBytes(file)))
                    .toString();
        } catch (CharacterCodingException _) {
            throw new ConfigurationException(file + " is not UTF-8");
        }
    }

    // ---- The new text ----

    /// The text with the users in place of its first user, or else at its end.
    private String withUsers(String text) {
        String end = text.contains("\r\n") ? "\r\n" : "\n";
        String mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
        var changed = new StringBuilder(mark);
        int at = -1;
        for (String line : text.substring(mark.length()).split("(?<=\n)", -1)) {
            if (!UserLine.isOne(line)) changed.append(line);
            else if (at < 0) at = changed.length();
        }
        if (at < 0) {
            if (!text.isEmpty() && !text.endsWith("\n")) changed.append(end);
            if (!text.contains(HEADING)) changed.append(end).append(HEADING).append(end);
            at = changed.length();
        }
        return changed.insert(at, users.stream().map(line -> line + end).collect(Collectors.joining()))
                .toString();
    }

    private String inPlace(String text) {
        List<String> lines = new ArrayList<>(Arrays.asList(text.split("(?<=\n)", -1)));
        Map<String, String> missing = new HashMap<>(settings);
        for (int i = lines.size() - 1; i >= 0; i--) {
            for (String name : List.copyOf(missing.keySet())) {
                Optional<String> changed = changed(lines.get(i), name);
                if (changed.isEmpty()) continue;
                lines.set(i, changed.get());
                missing.remove(name);
            }
        }
        return atEnd(String.join("", lines), missing);
    }

    /// A line with another value, if it is the line of the setting and of nothing else.
    private Optional<String> changed(String line, String name) {
        Matcher own = Pattern.compile("(\\s*\"?" + Pattern.quote(name)
                        + "\"?\\s*[=:]\\s*)(\"(?:[^\"\\\\]|\\\\.)*\"|[^\\s\"#,{}\\[\\]]+(?: +[^\\s\"#/,{}\\[\\]]+)*)"
                        + "((?:\\s+(?:#|//).*)?\\s*)")
                .matcher(line);
        if (!own.matches()) return Optional.empty();
        return Optional.of(own.group(1) + quoted(settings.getOrDefault(name, "")) + own.group(3));
    }

    private static String atEnd(String text, Map<String, String> added) {
        if (added.isEmpty()) return text;
        String end = text.contains("\r\n") ? "\r\n" : "\n";
        var longer = new StringBuilder(text);
        if (!text.isEmpty() && !text.endsWith("\n")) longer.append(end);
        if (!text.contains(HEADING)) longer.append(end).append(HEADING).append(end);
        added.entrySet().stream().sorted(Map.Entry.comparingByKey()).forEach(each -> {
            longer.append(each.getKey()).append(" = ").append(quoted(each.getValue()));
            longer.append(end);
        });
        return longer.toString();
    }

    /// A plain number as it is, anything else in quotes.
    private static String quoted(String value) {
        if (value.matches("-?\\d{1,18}")) return value;
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    // ---- The new file ----

    /// Writes a text beside the file, and finds out whether it says what is wanted.
    private boolean says(Path next, String text, Map<String, String> wanted) throws IOException {
        var attributes = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
        try (var channel = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            // Before the text is in it: it may contain a password.
            if (attributes != null) {
                Files.setPosixFilePermissions(next, attributes.readAttributes().permissions());
            }
            while (bytes.hasRemaining()) channel.write(bytes);
            channel.force(true);
        }
        try {
            return SettingsFile.read(next).equals(wanted) && usersIn(next).equals(users);
        } catch (ConfigurationException _) {
            return false;
        }
    }
}
