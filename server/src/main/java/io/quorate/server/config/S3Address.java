package io.quorate.server.config;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A place in an S3 bucket, such as `s3://backups/quorate/monday`.
///
/// @param path without a slash at either end; empty for the whole bucket
public record S3Address(String bucket, String path) {
    private static final String SCHEME = "s3://";

    /// Leaves room for the names of a backup's objects in the 1,024 bytes of a key.
    private static final int PATH_BYTES_MAX = 800;

    /// True if a text is meant as such an address, and not as a folder.
    public static boolean isMeant(String text) {
        return text.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    /// @throws IllegalArgumentException with the form that the text must have
    public static S3Address parse(String text) {
        if (!isMeant(text)) throw new IllegalArgumentException("must be s3://bucket/path");
        String[] parts = text.substring(SCHEME.length()).split("/", 2);
        if (!parts[0].matches("[A-Za-z0-9][A-Za-z0-9._-]{1,253}[A-Za-z0-9]"))
            throw new IllegalArgumentException(
                    "must be s3://bucket/path, with three or more letters, digits, '.' and '-' as the bucket");
        String path = parts.length < 2 ? "" : parts[1].replaceFirst("/$", "");
        boolean isPlain = path.isEmpty()
                || Arrays.stream(path.split("/", -1))
                        .noneMatch(step -> step.matches("(?s)\\.{0,2}|.*[\\p{Cntrl}\\\\].*"));
        if (!isPlain || path.getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX)
            throw new IllegalArgumentException("must have a path of at most " + PATH_BYTES_MAX
                    + " bytes, without '//', '.', '..', backslashes and control characters");
        return new S3Address(parts[0], path);
    }

    /// The key of an object below this place.
    public String key(String name) {
        return path.isEmpty() ? name : path + "/" + name;
    }

    /// A place below this one.
    public S3Address below(String name) {
        return new S3Address(bucket, key(name));
    }

    @Override
    public String toString() {
        return SCHEME + bucket + (path.isEmpty() ? "" : "/" + path);
    }
}
