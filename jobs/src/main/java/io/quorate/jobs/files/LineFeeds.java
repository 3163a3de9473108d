package io.quorate.jobs.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;

/// Text in which every line ends with a line feed, also the last. The parser of CSV knows only one kind of line
/// end, but a file may mix them.
final class LineFeeds extends Reader {
    private static final Pattern LONE_RETURN = Pattern.compile("\r(?!\n)");
    /// Stands for a lone carriage return. It is unambiguous, because its own first return is a lone one.
    private static final String STAND_IN = "\r\r\n";

    private final BufferedReader text;
    private boolean isLineOpen;
    private long allowedChars = Long.MAX_VALUE;

    LineFeeds(BufferedReader text) {
        this.text = text;
    }

    /// A part of this text, with the line ends that it has in the file.
    static String restored(String part) {
        return part.replace(STAND_IN, "\r");
    }

    /// Lets reads fail after so many more characters.
    void allow(long chars) {
        allowedChars = chars;
    }

    boolean isExhausted() {
        return allowedChars < 0;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        if (isExhausted()) throw new IOException("too many characters");
        int count = text.read(buffer, offset, length / STAND_IN.length() - 1);
        if (count < 0 && !isLineOpen) return -1;
        String read = count < 0 ? "\n" : new String(buffer, offset, count);
        if (read.endsWith("\r")) {
            text.mark(1);
            if (text.read() == '\n') read += "\n";
            else text.reset();
        }
        if (read.contains("\r")) read = LONE_RETURN.matcher(read).replaceAll(STAND_IN);
        read.getChars(0, read.length(), buffer, offset);
        isLineOpen = !read.endsWith("\n");
        allowedChars -= read.length();
        return read.length();
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
