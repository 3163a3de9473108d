package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Decodes the rows of a reply to `BULK READ`, one at a time.
final class PageDecoder {
    private static final int STRING = 1;
    private static final int HASH = 2;
    private static final int CHOSEN = 3;
    private static final int ALONE = 4;

    /// A key whose value is not in the page.
    ///
    /// @param entryCount number of entries of a stream
    record Alone(byte[] key, String type, long entryCount) {}

    private final byte[][] chosen;
    private byte[] page = new byte[0];
    private int at;

    /// The names of the last hash. Most hashes of a table have the same, and share them.
    private byte[][] names = new byte[0][];

    /// @param chosen the chosen fields
    PageDecoder(byte[][] chosen) {
        this.chosen = chosen;
    }

    void begin(byte[] rows) {
        page = rows;
        at = 0;
    }

    /// The next row; null at the end of the page.
    ///
    /// @param alone receives the keys without a value that come before that row
    @Nullable
    Row next(Consumer<Alone> alone) {
        while (at < page.length) {
            int kind = page[at++];
            byte[] key = sized();
            switch (kind) {
                case STRING -> {
                    return new Row.Text(key, sized());
                }
                case HASH -> {
                    return new Row.Hash(key, all());
                }
                case CHOSEN -> {
                    return new Row.Hash(key, chosen());
                }
                case ALONE -> alone.accept(new Alone(key, new String(sized(), UTF_8), varint()));
                default -> throw new QuorateException("a row of kind " + kind + ": use a newer client", false);
            }
        }
        return null;
    }

    private Fields all() {
        int count = (int) varint();
        boolean isShared = count == names.length;
        if (!isShared) names = new byte[count][];
        byte[] @Nullable [] values = new byte[count][];
        for (int i = 0; i < count; i++) {
            int length = (int) varint();
            if (isShared && !Arrays.equals(page, at, at + length, names[i], 0, names[i].length)) {
                names = names.clone();
                isShared = false;
            }
            if (!isShared) names[i] = Arrays.copyOfRange(page, at, at + length);
            at += length;
            values[i] = sized();
        }
        return new Fields(names, values);
    }

    private Fields chosen() {
        byte[] @Nullable [] values = new byte[chosen.length][];
        for (int i = 0; i < values.length; i++) if (page[at++] != 0) values[i] = sized();
        return new Fields(chosen, values);
    }

    private byte[] sized() {
        int length = (int) varint();
        at += length;
        return Arrays.copyOfRange(page, at - length, at);
    }

    private long varint() {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte part = page[at++];
            number |= (part & 0x7fL) << shift;
            if (part >= 0) return number;
        }
    }
}
