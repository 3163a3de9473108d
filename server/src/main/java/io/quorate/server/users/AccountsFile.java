package io.quorate.server.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.identity.User;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.UserLine;
import io.quorate.server.log.NodeLog;
import io.quorate.storage.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `ACCOUNTS` of a backup, and of a data folder that belongs to no cluster. It is a valid `aclfile`:
///
/// ```
/// # id 4711 anna
/// user anna on #... ~* +@all
/// ```
///
/// The comments give each user's [id][Account#id]. Lines of users are in a backup, and in a folder that was restored
/// from one; they count instead of the node's settings.
public final class AccountsFile {
    private static final Pattern ID = Pattern.compile("# id (-?[0-9]{1,19}) ([^ ]+)");

    private final Path file;
    /// The content as last read or written; empty if there is no file.
    private byte[] content;

    private final Map<String, Long> ids = new TreeMap<>();
    private List<UserLine> lines = List.of();

    /// Reads the file of a data folder, if it has one. Waits for the disk.
    ///
    /// @throws ConfigurationException if the file cannot be read
    public AccountsFile(Path folder) {
        file = folder.resolve(DataFolder.ACCOUNTS);
        try {
            content = Files.readAllBytes(file);
            parse();
        } catch (NoSuchFileException _) {
            content = new byte[0];
        } catch (IOException | NumberFormatException failure) {
            throw new ConfigurationException(file + " cannot be read: " + failure
                    + " (restore the backup again, or delete the file to go by the users of the settings)");
        }
    }

    private void parse() {
        lines = UserLine.parse(file.toString(), content);
        ids.clear();
        for (String line : new String(content, ISO_8859_1).split("\n", -1)) {
            Matcher id = ID.matcher(line);
            if (id.matches()) ids.put(new String(id.group(2).getBytes(ISO_8859_1), UTF_8), Long.parseLong(id.group(1)));
        }
    }

    /// True if the file has users that count instead of the settings.
    public boolean hasUsers() {
        return !lines.isEmpty();
    }

    List<UserLine> lines() {
        return lines;
    }

    /// The id of a user at the start: 0 without a file, as for all users of a release without ids; empty if the file
    /// does not know the user.
    OptionalLong idOf(String name) {
        if (content.length == 0) return OptionalLong.of(0);
        return ids.containsKey(name) ? OptionalLong.of(ids.get(name)) : OptionalLong.empty();
    }

    boolean knows(String name) {
        return ids.containsKey(name);
    }

    /// The content for a backup.
    public static byte[] contentOf(Accounts accounts) {
        return content(accounts, true);
    }

    private static byte[] content(Accounts accounts, boolean hasUsers) {
        var text = new StringBuilder();
        for (Account account : accounts.all()) {
            String name = new String(account.name().getBytes(UTF_8), ISO_8859_1);
            text.append("# id " + account.id() + " " + name + "\n");
        }
        if (hasUsers) text.append(UserFile.text(accounts));
        return text.toString().getBytes(ISO_8859_1);
    }

    /// Stores the ids of the users, unless they are stored. Waits for the disk; a failure is logged.
    ///
    /// @param hasUsers whether the users themselves are stored too
    void write(Accounts accounts, boolean hasUsers) {
        boolean isNeeded = content.length > 0
                || accounts.all().stream().anyMatch(account -> !account.user().equals(User.DEFAULT));
        byte[] next = content(accounts, hasUsers);
        if (!isNeeded || Arrays.equals(next, content)) return;
        try {
            UserFile.replace(file, next);
            content = next;
            parse();
        } catch (IOException failure) {
            NodeLog.error("users.unsaved", "file", file, "why", failure, "effect", "a restart finds the former users");
        }
    }

    /// Deletes the file, once a cluster has the users.
    void delete() {
        if (content.length == 0) return;
        try {
            Files.deleteIfExists(file);
            content = new byte[0];
            parse();
        } catch (IOException failure) {
            NodeLog.warn(
                    "users.not-deleted", "file", file, "why", failure, "effect", "none: the cluster's users count");
        }
    }
}
