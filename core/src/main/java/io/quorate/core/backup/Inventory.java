package io.quorate.core.backup;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// The description of a backup in an object store. It is written last, so a backup that has one is complete.
///
/// ```
/// | "quorate objects 1\n" | id u64 | time varint | metadata sized | functions sized | users sized |
/// | count | copy... | count | left out text... | CRC-32C u32 of all that |
/// ```
///
/// After `upgrade finish` the version is 2, which the last release refuses.
///
/// @param id drawn at random for each backup
/// @param madeMillis the time at which it was complete
/// @param cluster the metadata by which the rows are to be read; empty for the backup of a single node
/// @param copies of each partition that has keys and is not left out
/// @param leftOut the keys that a partial backup lacks, in words
public record Inventory(
        long id, long madeMillis, Optional<Metadata> cluster, Files files, List<Copy> copies, List<String> leftOut) {
    private static final String HEAD = "quorate objects ";
    private static final String VERSION = "1\n";
    private static final String UPGRADED_VERSION = "2\n";
    private static final int USUAL_BYTES = 16 << 10;
    private static final int COPY_BYTES_MIN = 16;

    /// The content of a data folder's files of functions and of users; empty for none.
    ///
    /// @param isUpgraded true if the rows may have forms that the last release cannot read
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Files(byte[] functions, byte[] users, boolean isUpgraded) {}

    /// The rows of one partition, in objects that each hold whole [RowPieces].
    ///
    /// @param folder the beginning of the objects' names
    /// @param bytes of all objects before their compression
    /// @param crc CRC-32C of these bytes
    /// @param mark that of the rows, without an outline
    public record Copy(int partition, String folder, int objectCount, long bytes, int crc, OrderedStore.Applied mark) {
        /// The name of an object, from 0.
        public String object(int number) {
            return objectIn(folder, number);
        }

        void encode(ByteSink sink) {
            sink.putInt(partition);
            sink.putText(folder);
            sink.putInt(objectCount);
            sink.putVarint(bytes);
            sink.putInt(crc);
            LongStream.of(mark.lsn(), mark.keyCount(), mark.expiringCount(), mark.time())
                    .forEach(sink::putLong);
        }

        static Copy decode(ByteSource source) {
            return new Copy(
                    source.getInt(),
                    source.getText(),
                    source.getInt(),
                    source.getVarint(),
                    source.getInt(),
                    new OrderedStore.Applied(source.getLong(), source.getLong(), source.getLong(), source.getLong()));
        }
    }

    public Inventory {
        copies = List.copyOf(copies);
        leftOut = List.copyOf(leftOut);
    }

    /// The beginning of the names of all objects of a backup.
    public static String folderOf(long id) {
        return "rows/" + Long.toHexString(id) + "/";
    }

    static String objectIn(String folder, int number) {
        return folder + number + ".zst";
    }

    /// The highest hybrid time of the rows.
    public long time() {
        return copies.stream().mapToLong(copy -> copy.mark().time()).max().orElse(0);
    }

    /// The size of the rows before their compression.
    public long bytes() {
        return copies.stream().mapToLong(Copy::bytes).sum();
    }

    public byte[] encode() {
        var sink = new ByteSink(USUAL_BYTES);
        sink.putBytes((HEAD + (files.isUpgraded() ? UPGRADED_VERSION : VERSION)).getBytes(StandardCharsets.US_ASCII));
        sink.putLong(id);
        sink.putVarint(madeMillis);
        var metadata = new ByteSink(USUAL_BYTES);
        cluster.ifPresent(its -> its.encode(metadata));
        sink.putSized(metadata.toByteArray());
        sink.putSized(files.functions());
        sink.putSized(files.users());
        Fields.put(sink, copies, Copy::encode);
        Fields.put(sink, leftOut, Fields::putText);
        sink.putInt(Digests.crc32c(sink.array(), 0, sink.size()));
        return sink.toByteArray();
    }

    /// @throws MalformedException if the bytes are damaged, of another version, or something else
    public static Inventory decode(byte[] bytes) {
        int start = HEAD.length() + VERSION.length();
        int end = bytes.length - Integer.BYTES;
        String head = new String(bytes, 0, Math.min(start, bytes.length), StandardCharsets.ISO_8859_1);
        if (head.startsWith("quorate backup "))
            throw new MalformedException("it is that of a folder: copy the folder to a disk, and restore from there");
        if (!head.startsWith(HEAD) || end < start) throw new MalformedException("it is not that of a backup");
        boolean isUpgraded = head.endsWith(UPGRADED_VERSION);
        if (!isUpgraded && !head.endsWith(VERSION))
            throw new MalformedException("it was written by a newer release: use that one");
        if (new ByteSource(bytes, end, Integer.BYTES).getInt() != Digests.crc32c(bytes, 0, end))
            throw new MalformedException("its checksum does not match");

        var source = new ByteSource(bytes, start, end - start);
        long id = source.getLong();
        long madeMillis = source.getVarint();
        byte[] metadata = source.getSized();
        var files = new Files(source.getSized(), source.getSized(), isUpgraded);
        List<Copy> copies = Fields.list(source, COPY_BYTES_MIN, Copy::decode);
        List<String> leftOut = Fields.list(source, 1, ByteSource::getText);
        Optional<Metadata> cluster =
                metadata.length == 0 ? Optional.empty() : Optional.of(Metadata.decode(new ByteSource(metadata)));
        return new Inventory(id, madeMillis, cluster, files, copies, leftOut);
    }
}
