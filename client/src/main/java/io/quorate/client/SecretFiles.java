package io.quorate.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads the files with passwords, certificates and keys. No message shows their content.
final class SecretFiles {
    /// Far more than the bundle of all public authorities.
    private static final int BYTES_MAX = 4 << 20;

    private SecretFiles() {}

    /// The only line of a file, without its line end.
    ///
    /// @throws IllegalArgumentException if the file cannot be read, or has no line or several
    static String password(Path file) {
        byte[] bytes = bytes(file);
        String text;
        try {
            text = charsetOf(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException(file + " is neither UTF-8 nor UTF-16", malformed);
        }
        String line = withoutMark(text).replaceFirst("[\r\n]+\\z", "");
        if (line.isEmpty()) throw new IllegalArgumentException(file + " is empty (must have the password)");
        if (line.lines().count() > 1) {
            throw new IllegalArgumentException(file + " has several lines (must have only the password)");
        }
        return line;
    }

    /// The text of a PEM file. Comments around its blocks may have any encoding.
    ///
    /// @throws IllegalArgumentException if the file cannot be read
    static String pem(Path file) {
        byte[] bytes = bytes(file);
        return withoutMark(new String(bytes, charsetOf(bytes)));
    }

    private static byte[] bytes(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw new IllegalArgumentException(file + " is larger than 4 MiB");
            return bytes;
        } catch (NoSuchFileException missing) {
            throw new IllegalArgumentException("cannot read " + file + ": no such file");
        } catch (AccessDeniedException denied) {
            throw new IllegalArgumentException("cannot read " + file + ": permission denied");
        } catch (IOException failed) {
            throw new IllegalArgumentException("cannot read " + file + ": " + failed.getMessage(), failed);
        }
    }

    private static Charset charsetOf(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        return mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private static String withoutMark(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
