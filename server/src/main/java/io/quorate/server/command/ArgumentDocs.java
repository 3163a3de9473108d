package io.quorate.server.command;

import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// An argument as `COMMAND DOCS` describes it, parsed from the syntax in the manual: redis-cli builds its hints and
/// its help from these.
///
/// A syntax is a sequence of arguments. A word in lower case stands for a value. A word in upper case is a literal,
/// or the token before a value. `[a]` is optional, `<a | b>` and `[a | b]` are alternatives, and `a [a ...]` may be
/// repeated.
///
/// @param name name of the argument, in lower case
/// @param type Redis's name of the type: `string`, `key`, `pattern`, `unix-time`, `pure-token`, `oneof` or `block`
/// @param token the literal before the value; empty if there is none
/// @param isOptional whether the argument may be omitted
/// @param isMultiple whether the argument may be repeated
/// @param isTokenRepeated whether the token is repeated with the value
/// @param range index of the command's key range that a `key` belongs to, from 0; -1 for other arguments
/// @param parts the alternatives of a `oneof`, or the arguments of a `block` in their order
/// @see <a href="https://redis.io/docs/latest/develop/reference/command-arguments/">Redis, "Redis command
/// arguments"</a>
record ArgumentDocs(
        String name,
        String type,
        String token,
        boolean isOptional,
        boolean isMultiple,
        boolean isTokenRepeated,
        int range,
        List<ArgumentDocs> parts) {

    /// Parses the arguments of a command.
    ///
    /// @param syntax from the command's declaration; may be empty
    static List<ArgumentDocs> parse(String syntax) {
        return new Syntax(syntax).row();
    }

    /// The arguments in the format of `COMMAND DOCS`.
    static Reply reply(List<ArgumentDocs> arguments) {
        return Reply.array(arguments.stream().map(ArgumentDocs::reply).toList());
    }

    private Reply reply() {
        var fields = new NamedValues();
        fields.with("name", name);
        fields.with("type", type);
        if (range >= 0) fields.with("key_spec_index", range);
        if (!token.isEmpty()) fields.with("token", token);
        List<Reply> flags = new ArrayList<>(3);
        if (isOptional) flags.add(new Reply.Simple("optional"));
        if (isMultiple) flags.add(new Reply.Simple("multiple"));
        if (isTokenRepeated) flags.add(new Reply.Simple("multiple_token"));
        if (!flags.isEmpty()) fields.with("flags", new Reply.Members(flags));
        if (!parts.isEmpty()) fields.with("arguments", reply(parts));
        return fields.reply();
    }

    private static ArgumentDocs word(String token) {
        return new ArgumentDocs(
                token.toLowerCase(Locale.ROOT), "pure-token", token, false, false, false, -1, List.of());
    }

    /// Combines a sequence of arguments into one.
    private static ArgumentDocs block(List<ArgumentDocs> row) {
        if (row.size() == 1) return row.getFirst();
        return new ArgumentDocs(row.getFirst().name(), "block", "", false, false, false, -1, List.copyOf(row));
    }

    private static ArgumentDocs oneOf(List<ArgumentDocs> alternatives) {
        if (alternatives.size() == 1) return alternatives.getFirst();
        return new ArgumentDocs(
                alternatives.getFirst().name(), "oneof", "", false, false, false, -1, List.copyOf(alternatives));
    }

    private ArgumentDocs optional() {
        return new ArgumentDocs(name, type, token, true, isMultiple, isTokenRepeated, range, parts);
    }

    private ArgumentDocs multiple(boolean withToken) {
        return new ArgumentDocs(name, type, token, isOptional, true, withToken, range, parts);
    }

    /// A parser for one syntax.
    private static final class Syntax {
        private static final List<String> KEYS = List.of("key", "newkey", "source", "destination");

        private final List<String> words;
        private int at;
        private int keyCount;

        Syntax(String text) {
            String spaced = text.replaceAll("([\\[\\]<>])", " $1 ").strip();
            words = spaced.isEmpty() ? List.of() : List.of(spaced.split(" +", -1));
        }

        /// Parses arguments up to the end of the enclosing bracket.
        List<ArgumentDocs> row() {
            List<ArgumentDocs> row = new ArrayList<>();
            while (at < words.size() && !isOneOf("]", ">", "|")) {
                String word = words.get(at++);
                switch (word) {
                    case "[" -> {
                        int repeated = repeatedCount();
                        if (repeated == 0) row.add(choice().optional());
                        else repeat(row, repeated);
                    }
                    case "<" -> row.add(choice());
                    default -> row.add(isToken(word) ? token(word) : value(word, ""));
                }
            }
            return row;
        }

        /// Parses alternatives and the closing bracket.
        private ArgumentDocs choice() {
            List<ArgumentDocs> alternatives = new ArrayList<>();
            do {
                alternatives.add(block(row()));
            } while (words.get(at++).equals("|"));
            return oneOf(alternatives);
        }

        private ArgumentDocs token(String word) {
            boolean hasValue = at < words.size() && !isOneOf("[", "]", "<", ">", "|") && !isToken(words.get(at));
            return hasValue ? value(words.get(at++), word) : word(word);
        }

        /// Number of words before a bracket that may be repeated; 0 if the bracket does not mean repetition.
        private int repeatedCount() {
            int end = at;
            while (!List.of("[", "]", "|").contains(words.get(end))) end++;
            return words.get(end - 1).equals("...") ? end - 1 - at : 0;
        }

        private void repeat(List<ArgumentDocs> row, int wordCount) {
            int count = wordCount;
            for (int i = at + 1; i < at + wordCount; i++) {
                if (isToken(words.get(i - 1)) && !isToken(words.get(i))) count--; // one argument: a token and its value
            }
            List<ArgumentDocs> last = row.subList(row.size() - count, row.size());
            ArgumentDocs once = block(last);
            ArgumentDocs repeated = once.multiple(once.token().equals(words.get(at)));
            last.clear();
            row.add(repeated);
            at += wordCount + 2;
        }

        private boolean isOneOf(String... ends) {
            return at < words.size() && List.of(ends).contains(words.get(at));
        }

        private ArgumentDocs value(String name, String token) {
            if (KEYS.contains(name))
                return new ArgumentDocs(name, "key", token, false, false, false, keyCount++, List.of());
            String type = "string";
            if (name.equals("pattern")) type = name;
            if (name.startsWith("unix-time")) type = "unix-time";
            return new ArgumentDocs(name, type, token, false, false, false, -1, List.of());
        }

        private static boolean isToken(String word) {
            return Character.isUpperCase(word.charAt(0));
        }
    }
}
