package io.quorate.server.script;

import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.FunctionDump;
import io.quorate.core.script.Libraries;
import io.quorate.server.log.NodeLog;
import io.quorate.storage.DataFolder;
import io.quorate.storage.SyncedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// The file `FUNCTIONS` in the data folder: the version of the libraries, then their dump, which has a checksum.
public final class LibraryFile {
    private final Path file;
    private boolean hasFailed;

    /// @param folder the data folder
    public LibraryFile(Path folder) {
        file = folder.resolve(DataFolder.FUNCTIONS);
    }

    /// True if the file exists, and fails its checksum.
    public boolean isDamaged() throws IOException {
        return Files.exists(file) && !Dump.isWhole(dumpIn(Files.readAllBytes(file)));
    }

    /// Gives the libraries on disk to the node that starts.
    public void readInto(Libraries libraries) {
        if (!Files.exists(file)) return;
        try {
            byte[] bytes = Files.readAllBytes(file);
            byte[] dump = dumpIn(bytes);
            if (Dump.isWhole(dump)) libraries.recover(ByteBuffer.wrap(bytes).getLong(), dump);
            else NodeLog.warn("functions.damaged", "file", file, "effect", "the cluster's log has the functions");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// The content of the file, for a backup; empty if the node has no libraries. Any thread may call.
    public byte[] content() throws IOException {
        if (!Files.exists(file)) return new byte[0];
        byte[] bytes = Files.readAllBytes(file);
        byte[] dump = dumpIn(bytes);
        if (!Dump.isWhole(dump)) {
            throw new IOException(file + " is damaged: load the functions again, or delete the file if there are none");
        }
        if (FunctionDump.libraries(dump).isEmpty()) return new byte[0];
        // The log of a new cluster counts its versions from 1, and takes a founder's libraries only if they are newer.
        ByteBuffer content = ByteBuffer.wrap(bytes);
        content.putLong(0, Math.max(content.getLong(0), System.currentTimeMillis()));
        return bytes;
    }

    private static byte[] dumpIn(byte[] bytes) {
        return Arrays.copyOfRange(bytes, Math.min(Long.BYTES, bytes.length), bytes.length);
    }

    /// Replaces the libraries on disk. They survive a loss of power when this returns.
    ///
    /// @return false if they cannot be written; the first of successive failures is logged
    public boolean write(long version, byte[] dump) {
        ByteBuffer bytes =
                ByteBuffer.allocate(Long.BYTES + dump.length).putLong(version).put(dump);
        try {
            SyncedFiles.replace(file, file.resolveSibling("FUNCTIONS.next"), bytes.array());
            hasFailed = false;
        } catch (IOException failure) {
            if (!hasFailed) NodeLog.warn("functions.unsaved", "why", failure, "effect", "a restart loses their change");
            hasFailed = true;
        }
        return !hasFailed;
    }
}
