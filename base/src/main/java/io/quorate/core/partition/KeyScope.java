package io.quorate.core.partition;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Some keys of a span, chosen by the prefixes of their names: see [PrefixSet].
///
/// @param only the name begins with one of these; empty for any name
/// @param except the name begins with none of these
public record KeyScope(KeySpan span, List<String> only, List<String> except) {
    public static final KeyScope ALL = new KeyScope(KeySpan.ALL, List.of(), List.of());

    /// The keys of a span on one side of the gathered keys, in at most two parts.
    public static List<KeyScope> of(KeySpan span, GatheredKeys gathered, boolean isCommon) {
        int reached = gathered.isChanging() ? gathered.reachedSlot() : 0;
        var whole = new KeyScope(span, List.of(), List.of());
        return Stream.of(whole.inSlots(0, reached), whole.inSlots(reached, HashSlot.COUNT))
                .flatMap(Optional::stream)
                .flatMap(part -> part.on(gathered.in(part.span().firstSlot()), isCommon).stream())
                .toList();
    }

    private Optional<KeyScope> on(PrefixSet prefixes, boolean isCommon) {
        List<String> names = List.copyOf(prefixes.origins().keySet());
        if (!isCommon) return Optional.of(new KeyScope(span, List.of(), names));
        return names.isEmpty() ? Optional.empty() : Optional.of(new KeyScope(span, names, List.of()));
    }

    /// The part in the slots with `first <= slot < end`; empty if there is none.
    public Optional<KeyScope> inSlots(int first, int end) {
        int from = Math.max(first, span.firstSlot());
        int to = Math.min(end, span.endSlot());
        return from < to ? Optional.of(new KeyScope(span.inSlots(from, to), only, except)) : Optional.empty();
    }

    /// The keys that another scope has, too; empty if slots, bounds or prefixes rule all out.
    public Optional<KeyScope> and(KeyScope other) {
        List<String> both = Stream.concat(narrowed(only, other.only), narrowed(other.only, only))
                .distinct()
                .toList();
        if (both.isEmpty() && !only.isEmpty()) return Optional.empty();
        List<String> neither =
                Stream.concat(except.stream(), other.except.stream()).distinct().toList();
        return inSlots(other.span.firstSlot(), other.span.endSlot())
                .flatMap(part -> part.span.within(other.span.from(), other.span.to()))
                .map(its -> new KeyScope(its, both, neither));
    }

    private static Stream<String> narrowed(List<String> prefixes, List<String> by) {
        return prefixes.stream().filter(prefix -> by.isEmpty() || by.stream().anyMatch(prefix::startsWith));
    }

    public boolean contains(byte[] key) {
        String name = PrefixSet.nameOf(key);
        return span.contains(key)
                && (only.isEmpty() || only.stream().anyMatch(name::startsWith))
                && except.stream().noneMatch(name::startsWith);
    }

    public void encode(ByteSink sink) {
        span.encode(sink);
        for (List<String> prefixes : List.of(only, except)) {
            sink.putVarint(prefixes.size());
            for (String prefix : prefixes) sink.putSized(KeySpan.bytes(prefix));
        }
    }

    public static KeyScope decode(ByteSource source) {
        return new KeyScope(KeySpan.decode(source), prefixes(source), prefixes(source));
    }

    private static List<String> prefixes(ByteSource source) {
        List<String> prefixes = new ArrayList<>();
        for (int left = source.getCount(1); left > 0; left--) prefixes.add(KeySpan.bound(source.getSized()));
        return prefixes;
    }
}
