package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.Digests;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The manifest of a backup: the last record in it, and each file with its size and checksum.
///
/// Human-readable text, with its own checksum in the last line:
///
/// ```
/// quorate backup 2
/// lsn 60000
/// keys 59213
/// expiring 1208
/// time 115573391392833536
/// made 2026-11-20T11:30:00Z
/// file 000011.sst 1837405 1a2b3c4d
/// crc32c 5e6f7a8b
/// ```
///
/// A backup with libraries of functions has version 3, and a line such as `functions 93 5e6f7a8b` before the
/// files of rows. One with users has version 4, and a line such as `users 211 9c0d1e2f` behind that of the functions,
/// if any. So a program that would lose libraries or users refuses this backup, and restores any other. After
/// `upgrade finish` each backup has version 5, which the last release refuses.
///
/// @param applied the mark of the last applied record; its time is the hybrid time of the newest record
/// @param made time of completion, by this machine's clock
/// @param files all files in the folder of rows, sorted by name
/// @param functions the file with the libraries of functions; empty if there are none
/// @param users the file with the users; empty if there are none
/// @param leftOut the keys that a partial backup lacks, in words. Each has a line `left-out ...` behind the files, so a
///     program that would not mention them refuses the backup
/// @param isUpgraded see [Backup.Extras]
public record BackupManifest(
        OrderedStore.Applied applied,
        Instant made,
        List<File> files,
        Optional<File> functions,
        Optional<File> users,
        List<String> leftOut,
        boolean isUpgraded) {
    /// Name of the file in the backup's folder. A folder without it is not a backup.
    static final String NAME = "BACKUP";
    /// Room for a hundred thousand files, which hold a few terabytes of rows.
    static final int BYTES_MAX = 8 << 20;

    private static final String FIRST_LINE = "quorate backup ";
    /// Follows a time that was rewound. Programs that know no eras refuse the line; they would expire every deadline.
    private static final String REWOUND = " (rewound: needs a newer release)";

    private static final String LEFT_OUT = "left-out ";
    private static final int VERSION = 2;
    private static final int FUNCTIONS_VERSION = 3;
    private static final int USERS_VERSION = 4;
    private static final int UPGRADED_VERSION = 5;
    private static final Pattern EXTRA = Pattern.compile("[a-z]+ ([0-9]{1,18}) ([0-9a-f]{8})");
    /// The line of a file. Its name has no separators, so a restored file cannot end up in another folder.
    private static final Pattern FILE =
            Pattern.compile("file ([A-Za-z0-9][A-Za-z0-9._-]*) ([0-9]{1,18}) ([0-9a-f]{8})");

    /// A file of the backup.
    ///
    /// @param crc CRC-32C of the bytes
    public record File(String name, long bytes, int crc) {}

    public BackupManifest {
        files = List.copyOf(files);
        leftOut = List.copyOf(leftOut);
    }

    /// The files beside the folder of rows.
    List<File> extras() {
        return Stream.concat(functions.stream(), users.stream()).toList();
    }

    /// Total size of the files, in bytes.
    public long bytes() {
        return Stream.concat(files.stream(), extras().stream())
                .mapToLong(File::bytes)
                .sum();
    }

    boolean isRewound() {
        return HybridTime.era(applied.time()) > 0;
    }

    private int version() {
        if (isUpgraded) return UPGRADED_VERSION;
        return users.isPresent() ? USERS_VERSION : functions.isPresent() ? FUNCTIONS_VERSION : VERSION;
    }

    byte[] encode() {
        var text = new StringBuilder();
        text.append(FIRST_LINE).append(version()).append('\n');
        text.append("lsn ").append(applied.lsn()).append('\n');
        text.append("keys ").append(applied.keyCount()).append('\n');
        text.append("expiring ").append(applied.expiringCount()).append('\n');
        text.append("time ")
                .append(applied.time())
                .append(isRewound() ? REWOUND : "")
                .append('\n');
        text.append("made ").append(made).append('\n');
        functions.ifPresent(file -> text.append("functions " + file.bytes() + " " + hex(file.crc()) + "\n"));
        users.ifPresent(file -> text.append("users " + file.bytes() + " " + hex(file.crc()) + "\n"));
        for (File file : files) {
            text.append("file ").append(file.name()).append(' ').append(file.bytes());
            text.append(' ').append(hex(file.crc())).append('\n');
        }
        for (String gap : leftOut) text.append(LEFT_OUT).append(gap).append('\n');
        String crc = hex(crcOf(text.toString()));
        text.append("crc32c ").append(crc).append('\n');
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /// @throws UnusableStoreException if the bytes are damaged or of another version
    static BackupManifest decode(byte[] bytes) throws UnusableStoreException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (!text.startsWith(FIRST_LINE)) throw new UnusableStoreException("its first line is not that of a backup");
        // The version is checked before the checksum, because other versions may place the checksum elsewhere.
        String version = text.substring(FIRST_LINE.length()).lines().findFirst().orElse("");
        if (IntStream.rangeClosed(VERSION, UPGRADED_VERSION)
                .mapToObj(String::valueOf)
                .noneMatch(version::equals)) {
            throw new UnusableStoreException("it has version " + version + ", but this program reads versions "
                    + VERSION + " to " + UPGRADED_VERSION);
        }
        int last = text.lastIndexOf("crc32c ");
        if (last < 0 || !text.substring(last).equals("crc32c " + hex(crcOf(text.substring(0, last))) + "\n")) {
            throw new UnusableStoreException("its checksum does not match");
        }
        return parse(text.substring(0, last).lines().toList());
    }

    private static BackupManifest parse(List<String> lines) throws UnusableStoreException {
        try {
            var applied = new OrderedStore.Applied(
                    Long.parseLong(after("lsn ", lines.get(1))),
                    Long.parseLong(after("keys ", lines.get(2))),
                    Long.parseLong(after("expiring ", lines.get(3))),
                    Long.parseLong(after("time ", lines.get(4)).replace(REWOUND, "")));
            Instant made = Instant.parse(after("made ", lines.get(5)));
            Deque<String> rest = new ArrayDeque<>(lines.subList(6, lines.size()));
            Optional<File> functions = extra(rest, "functions ", DataFolder.FUNCTIONS);
            Optional<File> users = extra(rest, "users ", DataFolder.ACCOUNTS);
            List<File> files = new ArrayList<>();
            List<String> leftOut = new ArrayList<>();
            for (String line : rest) {
                if (line.startsWith(LEFT_OUT)) {
                    leftOut.add(after(LEFT_OUT, line));
                    continue;
                }
                Matcher file = FILE.matcher(line);
                if (!file.matches()) throw new IllegalArgumentException(line);
                files.add(
                        new File(file.group(1), Long.parseLong(file.group(2)), HexFormat.fromHexDigits(file.group(3))));
            }
            boolean isUpgraded = lines.getFirst().equals(FIRST_LINE + UPGRADED_VERSION);
            return new BackupManifest(applied, made, files, functions, users, leftOut, isUpgraded);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException malformed) {
            throw new UnusableStoreException("it is malformed: " + malformed.getMessage(), malformed);
        }
    }

    /// Takes the next line if it begins with a word.
    private static Optional<File> extra(Deque<String> lines, String word, String name) {
        if (lines.isEmpty() || !lines.getFirst().startsWith(word)) return Optional.empty();
        String line = lines.removeFirst();
        Matcher file = EXTRA.matcher(line);
        if (!file.matches()) throw new IllegalArgumentException(line);
        return Optional.of(new File(name, Long.parseLong(file.group(1)), HexFormat.fromHexDigits(file.group(2))));
    }

    private static String after(String word, String line) {
        if (!line.startsWith(word)) throw new IllegalArgumentException(line);
        return line.substring(word.length());
    }

    private static String hex(int crc) {
        return HexFormat.of().toHexDigits(crc).toLowerCase(Locale.ROOT);
    }

    private static int crcOf(String text) {
        return Digests.crc32c(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
