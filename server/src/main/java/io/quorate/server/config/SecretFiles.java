package io.quorate.server.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// Secrets that lie in files, so that neither a command line nor the settings file shows them.
public final class SecretFiles {
    /// A longer file was named by mistake. A client that has not logged in may send no longer password either.
    private static final int BYTES_MAX = 16 * 1024;

    private SecretFiles() {}

    /// Declares the key that names the file of a secret: the secret's name, and `-file`.
    static Key<String> keyOf(Key<String> secret) {
        return new Key<>(
                secret.name() + "-file",
                new Kind.SecretFile(secret),
                "",
                secret.isLive(),
                false,
                "File whose one line is `" + secret.name() + "`. Only one of the two keys may be set.");
    }

    /// The key that gives the same secret in the other form; empty for a key with one form.
    static Optional<Key<?>> otherForm(Key<?> key) {
        if (key.kind() instanceof Kind.SecretFile file) return Optional.of(file.secret());
        return Keys.all().stream()
                .filter(each -> each.kind() instanceof Kind.SecretFile file
                        && file.secret().equals(key))
                .findFirst();
    }

    /// The secret in a file, without a byte order mark and without line ends behind it.
    ///
    /// @param key name of the key that names the file, for messages
    /// @throws ConfigurationException if the file cannot be read, or is not one line; the message has no part of it
    public static String read(String key, String file) {
        String text = SettingsText.decoded(bytes(key, file, BYTES_MAX));
        if (!SettingsText.isValid(text) || text.indexOf('\0') >= 0) {
            throw wrong(key, file, "is not UTF-8; must be a text file, saved as UTF-8");
        }
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\n') end--;
        String secret = text.substring(0, end);
        if (secret.isBlank()) throw wrong(key, file, "is empty; must contain the secret");
        if (secret.indexOf('\n') >= 0) throw wrong(key, file, "has several lines; must contain only the secret");
        return secret;
    }

    /// The content of a file that a key names.
    ///
    /// @throws ConfigurationException if the file cannot be read, or is longer than `bytesMax`
    static byte[] bytes(String key, String file, int bytesMax) {
        try {
            Path path = Path.of(file);
            // A pipe or a device could make the node wait for ever.
            if (Files.exists(path) && !Files.isRegularFile(path)) throw wrong(key, file, "must be a regular file");
            try (InputStream input = Files.newInputStream(path)) {
                byte[] bytes = input.readNBytes(bytesMax + 1);
                if (bytes.length > bytesMax) throw wrong(key, file, "must be at most " + bytesMax + " bytes");
                return bytes;
            }
        } catch (NoSuchFileException _) {
            throw wrong(key, file, "does not exist; must be a readable file");
        } catch (AccessDeniedException _) {
            throw wrong(key, file, "permission denied; must be a readable file");
        } catch (IOException | InvalidPathException _) {
            throw wrong(key, file, "must be a readable file");
        }
    }

    private static ConfigurationException wrong(String key, String file, String why) {
        return new ConfigurationException(key + ": " + file + " (" + why + ")");
    }
}
