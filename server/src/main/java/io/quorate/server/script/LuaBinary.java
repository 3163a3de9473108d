package io.quorate.server.script;

import io.quorate.storage.NativeFolder;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// The file with Lua's native library: takes it out of its jar, corrects its hash of strings, and loads it.
///
/// Lua 5.1 keeps one copy of each string, found by a hash of every `(length >> 5) + 1`-th byte. Strings that differ
/// only in the other bytes collide, and each new one is compared with all of them. Redis hashes every byte. So does
/// this library, once the shift by 5 in `luaS_newlstr` is one by 63.
final class LuaBinary {
    /// The replacement of one instruction.
    ///
    /// @param checksum CRC-32 of the only file that the replacement is meant for
    /// @param offset place of the instruction in the file
    /// @param instruction its new bytes, in the order of the file
    private record Patch(int checksum, int offset, int instruction) {}

    /// The libraries for macOS stay as they are: that for ARM is signed.
    private static final Map<String, Patch> PATCHES = Map.of(
            "liblua5164.so", new Patch(0x3672_0293, 0x11AB7, 0x48C1_E93F), // shr rcx, 63
            "liblua51arm64.so", new Patch(0x0745_D8A7, 0x10A10, 0x40FC_7FD3)); // lsr x0, x2, #63

    private static @Nullable SymbolLookup loaded;

    private LuaBinary() {}

    /// Loads the library at the first call; later calls return the same.
    ///
    /// @param data a node's data folder, used if libraries cannot be loaded from the folder of temporary files
    /// @throws IllegalStateException if the library cannot be unpacked
    @SuppressWarnings("restricted") // the library is our own choice, and the start script allows it
    static synchronized SymbolLookup load(Path data) {
        if (loaded != null) return loaded;
        boolean isArm = System.getProperty("os.arch").equals("aarch64");
        boolean isMac = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("mac");
        String name = (isArm ? "liblua51arm64" : "liblua5164") + (isMac ? ".dylib" : ".so");
        try {
            Path file = Files.createTempFile(NativeFolder.find(data), NativeFolder.PREFIX, "-" + name);
            try {
                Files.write(file, bytes(name));
                loaded = SymbolLookup.libraryLookup(file, Arena.global());
                return loaded;
            } finally {
                Files.delete(file); // the process keeps what it has mapped
            }
        } catch (IOException | UnusableStoreException failure) {
            throw new IllegalStateException("Lua's native library cannot be unpacked: " + failure, failure);
        }
    }

    /// The content of a library, as it is loaded.
    static byte[] bytes(String name) throws IOException {
        try (InputStream library = LuaBinary.class.getResourceAsStream("/" + name)) {
            if (library == null) throw new IOException("no jar has " + name);
            byte[] bytes = library.readAllBytes();
            Patch patch = PATCHES.get(name);
            if (patch == null) return bytes;
            var checksum = new CRC32();
            checksum.update(bytes);
            if ((int) checksum.getValue() != patch.checksum()) {
                throw new IOException(name + " is not that of lua51-platform 4.0.2: put that jar on the class path");
            }
            ByteBuffer.wrap(bytes).putInt(patch.offset(), patch.instruction());
            return bytes;
        }
    }
}
