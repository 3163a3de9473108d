package io.quorate.jobs.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import org.jspecify.annotations.Nullable;

/// Finds the encoding of a file, and checks every byte against it.
final class Encodings {
    static final String UTF_8 = "UTF-8";
    static final String WESTERN = "windows-1252";

    /// Western words hardly have this many letters beyond ASCII in a row; Cyrillic, Greek and Chinese words do.
    private static final int FOREIGN_RUN = 4;

    /// Signs that western words do not have between two letters. In other code pages their bytes are letters.
    private static final String FOREIGN_INSIDE = "¡¢£¤¥¦¨¬¯±³¶¸¹¼¾¿ƒ„†‡ˆ‰˜Ÿ";
    /// Signs that no western word begins with: Ł, Ą and Ż of Windows-1250.
    private static final String FOREIGN_IN_FRONT = "£¥¯";

    private static final int BUFFER_BYTES = 1 << 16;

    private Encodings() {}

    /// The name of the file's encoding. Reads the whole file, twice if it is no UTF-8.
    ///
    /// @param given the user's choice; a byte-order mark overrules it
    static String of(InputFile file, @Nullable String given) {
        String head = file.head(256);
        String marked = marked(head);
        String encoding = marked != null ? marked : given != null ? given : unmarked(head);
        Scan scan = Scan.of(file, encoding);
        if (scan.invalidLine == 0) return encoding;
        if (marked != null || given != null || !encoding.equals(UTF_8)) {
            throw file.refusal(scan.invalidLine, "is not valid " + encoding);
        }
        if (scan.beyondAsciiLine != 0) {
            throw file.refusal(
                    scan.invalidLine,
                    "is not valid UTF-8, although line " + scan.beyondAsciiLine
                            + " has characters of UTF-8: mend the line, or name the encoding with --encoding");
        }
        Scan western = Scan.of(file, WESTERN);
        if (western.invalidLine == 0 && western.foreignLine == 0) return WESTERN;
        throw file.refusal(
                western.invalidLine != 0 ? western.invalidLine : western.foreignLine,
                "is neither UTF-8 nor western text in Windows-1252: name the encoding with --encoding");
    }

    private static @Nullable String marked(String head) {
        if (head.startsWith("\u00ef\u00bb\u00bf")) return UTF_8;
        if (head.startsWith("\u00ff\u00fe\0\0")) return "UTF-32LE";
        if (head.startsWith("\0\0\u00fe\u00ff")) return "UTF-32BE";
        if (head.startsWith("\u00ff\u00fe")) return "UTF-16LE";
        return head.startsWith("\u00fe\u00ff") ? "UTF-16BE" : null;
    }

    /// UTF-16 without a mark shows in its ASCII characters: every second byte is 0.
    private static String unmarked(String head) {
        int[] zeros = new int[2];
        for (int i = 0; i < head.length(); i++) if (head.charAt(i) == 0) zeros[i % 2]++;
        if (zeros[0] == 0 && zeros[1] * 4 > head.length()) return "UTF-16LE";
        return zeros[1] == 0 && zeros[0] * 4 > head.length() ? "UTF-16BE" : UTF_8;
    }

    /// The first lines with each kind of finding; 0 if there is none.
    private static final class Scan {
        long invalidLine;
        long beyondAsciiLine;
        long foreignLine;

        private long line = 1;
        private int run;
        private char previous;
        private char beforePrevious;

        static Scan of(InputFile file, String encoding) {
            var scan = new Scan();
            CharsetDecoder decoder = Charset.forName(encoding).newDecoder();
            ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES);
            CharBuffer text = CharBuffer.allocate(BUFFER_BYTES);
            try (InputStream in = file.open()) {
                for (boolean isAtEnd = false; !isAtEnd; bytes.compact()) {
                    int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
                    isAtEnd = count < 0;
                    bytes.limit(bytes.position() + Math.max(0, count)).position(0);
                    CoderResult result;
                    do {
                        result = decoder.decode(bytes, text.clear(), isAtEnd);
                        for (int i = 0; i < text.position(); i++) scan.see(text.get(i), file);
                        if (result.isError()) {
                            if (scan.invalidLine == 0) scan.invalidLine = scan.line;
                            bytes.position(bytes.position() + result.length());
                        }
                    } while (!result.isUnderflow());
                }
            } catch (IOException failure) {
                throw file.unreadable(failure);
            }
            return scan;
        }

        private void see(char c, InputFile file) {
            if (c == 0) throw file.refusal(line, "has a zero byte, so this is no text file");
            if (c == '\r' || c == '\n' && previous != '\r') line++;
            if (previous >= 0x80 && foreignLine == 0 && Character.isLetter(c)) {
                String foreign = Character.isLetter(beforePrevious) ? FOREIGN_INSIDE : FOREIGN_IN_FRONT;
                if (foreign.indexOf(previous) >= 0) foreignLine = line;
            }
            beforePrevious = previous;
            previous = c;
            run = c < 0x80 ? 0 : run + 1;
            if (run == 1 && beyondAsciiLine == 0) beyondAsciiLine = line;
            if (run == FOREIGN_RUN && foreignLine == 0) foreignLine = line;
        }
    }
}
