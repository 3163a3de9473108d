package io.quorate.mutants;

/// A possible mistake at one place in `core`.
///
/// @param room the package below `io.quorate.core`
/// @param type the source file without its extension
/// @param line line number in that file
/// @param source text of the line, without the surrounding space
/// @param isGuard whether the line is the condition of a guard: see [SourceText#isGuard]
/// @param mistake description of the mistake
/// @param occurrence number, from 1, among equal mistakes in lines of the same text in the file
record Mutant(String room, String type, int line, String source, boolean isGuard, String mistake, int occurrence) {
    /// True if a package is another one, or lies below it.
    static boolean isWithin(String room, String outer) {
        return (room + ".").startsWith(outer + ".");
    }

    /// The package right below `io.quorate.core`, by which samples and reports are divided.
    String topRoom() {
        return room.split("\\.", -1)[0];
    }

    /// Identifies the mutant, even if lines above it are added or removed.
    String key() {
        return room + "." + type + " | " + mistake + (occurrence == 1 ? "" : " #" + occurrence) + " | " + source;
    }

    @Override
    public String toString() {
        return room.replace('.', '/') + "/" + type + ".java:" + line + "  " + mistake
                + (occurrence == 1 ? "" : " #" + occurrence) + "\n        " + source;
    }
}
