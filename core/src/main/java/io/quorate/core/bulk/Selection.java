package io.quorate.core.bulk;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Reach;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The keys of a bulk read: those of a table that match a pattern.
///
/// @param table empty for all tables
public record Selection(String table, byte[] pattern) {
    static final byte[] ANY = {'*'};

    /// The keys that `BULK PLAN` asks for, whether its table exists or not.
    ///
    /// @throws io.quorate.core.command.Refusal if an option has no value
    public static Reach reachOfPlan(byte[][] arguments) {
        String table = "";
        byte[] pattern = ANY;
        for (var words = new Words(arguments, 2); words.hasNext(); ) {
            String option = words.option();
            if (option.equals("TABLE")) table = Errors.quoted(words.next());
            else if (option.equals("MATCH")) pattern = words.next();
            else if (option.equals("RANGE")) words.next(2);
        }
        return new Reach(Reach.Need.READ, table, pattern);
    }

    /// The keys that a request with a token can read. Anybody can make a token, so it proves no right.
    ///
    /// @throws io.quorate.core.command.Refusal if the token is malformed
    public static Reach reachOfToken(byte[][] arguments) {
        Token token = Token.decode(arguments[2]);
        Selection selection = token.selection();
        if (!token.isOrdered()) return new Reach(Reach.Need.READ, selection.table(), selection.pattern());
        // The cursor names the next key with the prefix, whether it matches or not.
        String literal = KeySpan.bound(selection.prefix()).replaceAll("[*?\\[\\]\\\\]", "\\\\$0");
        return new Reach(Reach.Need.READ, selection.table(), KeySpan.bytes(literal + "*"));
    }

    /// The part of a span whose keys begin as the pattern does; empty if there is none.
    Optional<KeySpan> narrowed(KeySpan span) {
        String prefix = KeySpan.bound(prefix());
        return span.within(prefix, PrefixSet.behind(prefix).orElse(""));
    }

    /// The bytes with which every matching key begins.
    byte[] prefix() {
        return new Glob(pattern).beginning();
    }

    /// The slot of all matching keys, if the pattern begins with a whole hash tag; else -1.
    int onlySlot() {
        byte[] prefix = prefix();
        String text = new String(prefix, StandardCharsets.ISO_8859_1);
        int open = text.indexOf('{');
        return open >= 0 && text.indexOf('}', open) > open + 1 ? HashSlot.of(prefix) : -1;
    }
}
