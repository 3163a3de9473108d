package io.quorate.core.bulk;

import io.quorate.core.command.Refusal;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/// The part of a plan that a client sends with each request for a page. Clients treat it as opaque.
///
/// @param origin see [KnownTables#origin]
/// @param index [KnownTables#index] when the plan was made
/// @param tableCount number of the partition's tables that the selection depended on then
/// @param position offset that a copy must have applied
/// @param isEventual true if any copy may answer, however old, and no leader is asked
/// @param cut the cut whose views are read; [Cut#NONE] for the newest state
/// @param span the keys to read, wherever they move meanwhile
/// @param spanVersion that of the partition when the plan was made
/// @param isOrdered true if the keys are found by their order, because they are few of their partition
/// @param side the keys of the span that the partition had at the cut; all without a cut. It may be [#unnamed], so
///     read it through [KnownTables#sideOf(Token)]
public record Token(
        long origin,
        long index,
        int partition,
        long tableCount,
        long position,
        boolean isEventual,
        Selection selection,
        Cut cut,
        KeySpan span,
        long spanVersion,
        boolean isOrdered,
        GatheredKeys.Side side) {
    /// One moment of all partitions with leaders.
    ///
    /// @param time the hybrid time that decides what has expired
    public record Cut(long id, long time) {
        public static final Cut NONE = new Cut(0, 0);
    }

    /// The first character of a token with a cut. Clients read large values of such a plan with `ASOF`.
    private static final byte OF_CUT = '@';

    private static final int VERSION = 1;

    /// The version of a token with an [#unnamed] side. The last release must refuse it: it would read other keys.
    private static final int UNNAMED_VERSION = 2;

    private static final int USUAL_BYTES = 64;

    /// A side that has only the version of its prefixes, for a user who may not learn them.
    ///
    /// @param version see [GatheredKeys#version]; at least 1
    static GatheredKeys.Side unnamed(long version, boolean isCommon) {
        return new GatheredKeys.Side(new GatheredKeys(version, PrefixSet.NONE, PrefixSet.NONE, 0), isCommon);
    }

    boolean hasUnnamedSide() {
        return side.keys().isEmpty() && side.keys().version() > 0;
    }

    Token at(long offset) {
        return new Token(
                origin,
                index,
                partition,
                tableCount,
                offset,
                isEventual,
                selection,
                cut,
                span,
                spanVersion,
                isOrdered,
                side);
    }

    byte[] encoded() {
        var sink = new ByteSink(USUAL_BYTES);
        sink.putByte(hasUnnamedSide() ? UNNAMED_VERSION : VERSION);
        sink.putLong(origin);
        sink.putVarint(index);
        sink.putInt(partition);
        sink.putVarint(tableCount);
        sink.putVarint(position);
        sink.putByte(isEventual ? 1 : 0);
        sink.putText(selection.table());
        sink.putSized(selection.pattern());
        if (hasCut()) {
            sink.putLong(cut.id());
            sink.putLong(cut.time());
        }
        span.encode(sink);
        sink.putVarint(spanVersion);
        sink.putByte(isOrdered ? 1 : 0);
        if (!side.keys().isEmpty() || hasUnnamedSide()) {
            side.keys().encode(sink);
            sink.putByte(side.isCommon() ? 1 : 0);
        }
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(sink.toByteArray());
        return (hasCut() ? (char) OF_CUT + text : text).getBytes(StandardCharsets.US_ASCII);
    }

    public boolean hasCut() {
        return cut.id() != 0;
    }

    /// @throws Refusal if the bytes are no token
    public static Token decode(byte[] text) {
        try {
            boolean hasCut = text.length > 0 && text[0] == OF_CUT;
            var source = new ByteSource(
                    Base64.getUrlDecoder().decode(Arrays.copyOfRange(text, hasCut ? 1 : 0, text.length)));
            int version = source.getByte();
            if (version != VERSION && version != UNNAMED_VERSION) throw malformed();
            return new Token(
                    source.getLong(),
                    source.getVarint(),
                    source.getInt(),
                    source.getVarint(),
                    source.getVarint(),
                    source.getByte() == 1,
                    new Selection(source.getText(), source.getSized()),
                    hasCut ? new Cut(source.getLong(), source.getLong()) : Cut.NONE,
                    source.remaining() > 0 ? KeySpan.decode(source) : KeySpan.ALL,
                    source.remaining() > 0 ? source.getVarint() : 0,
                    source.remaining() > 0 && source.getByte() == 1,
                    source.remaining() > 0
                            ? new GatheredKeys.Side(GatheredKeys.decode(source), source.getByte() == 1)
                            : GatheredKeys.Side.ALL);
        } catch (IllegalArgumentException | MalformedException _) {
            throw malformed();
        }
    }

    private static Refusal malformed() {
        return new Refusal("ERR invalid token: use one from BULK PLAN");
    }
}
