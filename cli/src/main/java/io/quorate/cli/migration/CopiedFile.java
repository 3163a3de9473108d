package io.quorate.cli.migration;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/// A file of [Copied] keys, open for appending. An entry is `| key length u32 | digest u64 | bytes u32 | key |`.
final class CopiedFile implements AutoCloseable {
    private static final int HEAD_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;
    /// Most bytes of entries that are in memory together, where they take about ten times as much.
    static final long PART_BYTES_MAX = 1 << 20;
    /// Bits of a key's hash that one round of splitting uses.
    private static final int SPLIT_BITS = 5;

    interface Reader<T> {
        void take(T next) throws IOException;
    }

    /// The entries of one key, each list in the order of its files.
    record Group(List<Copied> own, List<Copied> foreign) {}

    private final DataOutputStream out;

    CopiedFile(Path file) throws IOException {
        out = new DataOutputStream(new BufferedOutputStream(
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)));
    }

    void add(Copied copied) throws IOException {
        out.writeInt(copied.key().length());
        out.writeLong(copied.digest());
        out.writeInt(copied.bytes());
        out.write(copied.key().getBytes(StandardCharsets.ISO_8859_1));
    }

    void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /// Reads all whole entries. An interrupted import may have left a part of one at the end.
    ///
    /// @return the length of the whole entries, bytes
    static long read(Path file, Reader<Copied> reader) throws IOException {
        try (var channel = Files.newByteChannel(file);
                var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)))) {
            long size = channel.size();
            long end = 0;
            while (size - end >= HEAD_BYTES) {
                int length = in.readInt();
                if (length < 0 || length > size - end - HEAD_BYTES) break;
                long digest = in.readLong();
                int bytes = in.readInt();
                reader.take(new Copied(new String(in.readNBytes(length), StandardCharsets.ISO_8859_1), digest, bytes));
                end += HEAD_BYTES + (long) length;
            }
            return end;
        }
    }

    /// Groups the entries of files by key, in bounded memory: large files are split by the hashes of the keys first.
    ///
    /// @param foreign files whose entries count only for keys that `own` has
    /// @param scratch a folder for the parts, which are as large together as the files
    /// @param reader takes the groups, some at a time
    static void group(Path own, List<Path> foreign, Path scratch, Reader<List<Group>> reader) throws IOException {
        group(own, foreign, scratch, 0, reader);
    }

    private static void group(Path own, List<Path> foreign, Path scratch, int shift, Reader<List<Group>> reader)
            throws IOException {
        long bytes = Files.size(own);
        if (bytes == 0) return;
        if (bytes <= PART_BYTES_MAX || shift + SPLIT_BITS > Integer.SIZE) {
            reader.take(load(own, foreign));
            return;
        }
        List<Path> ownParts = split(List.of(own), scratch, "own", shift);
        List<Path> foreignParts = split(foreign, scratch, "foreign", shift);
        for (int i = 0; i < ownParts.size(); i++) {
            group(ownParts.get(i), List.of(foreignParts.get(i)), scratch, shift + SPLIT_BITS, reader);
            Files.delete(ownParts.get(i));
            Files.delete(foreignParts.get(i));
        }
    }

    private static List<Group> load(Path own, List<Path> foreign) throws IOException {
        Map<String, Group> groups = new LinkedHashMap<>();
        read(
                own,
                copied -> groups.computeIfAbsent(copied.key(), _ -> new Group(new ArrayList<>(2), new ArrayList<>()))
                        .own()
                        .add(copied));
        for (Path file : foreign) {
            read(file, copied -> {
                Group group = groups.get(copied.key());
                if (group != null) group.foreign().add(copied);
            });
        }
        return List.copyOf(groups.values());
    }

    private static List<Path> split(List<Path> files, Path scratch, String name, int shift) throws IOException {
        List<Path> paths = new ArrayList<>();
        List<CopiedFile> parts = new ArrayList<>();
        try {
            for (int i = 0; i < 1 << SPLIT_BITS; i++) {
                paths.add(scratch.resolve(name + "-" + shift + "-" + i));
                parts.add(new CopiedFile(paths.getLast()));
            }
            for (Path file : files) {
                read(
                        file,
                        copied -> parts.get((int) (hash(copied.key()) >>> shift) & (parts.size() - 1))
                                .add(copied));
            }
        } finally {
            for (CopiedFile part : parts) part.close();
        }
        return paths;
    }

    private static long hash(String key) {
        var checksum = new CRC32C();
        checksum.update(key.getBytes(StandardCharsets.ISO_8859_1));
        return checksum.getValue();
    }
}
