package io.quorate.core.acl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Rights on commands, keys and channels that hold together.
record Selector(CommandRights commands, KeyRights keys, ChannelRights channels) {
    /// No commands and no keys.
    static Selector empty(boolean hasAllChannels) {
        return new Selector(
                CommandRights.NONE, new KeyRights(false, List.of()), new ChannelRights(hasAllChannels, List.of()));
    }

    boolean allowsAll() {
        return commands.isAll() && keys.isAll() && channels.isAll();
    }

    /// The rules that lead to this selector, in Redis's order.
    ///
    /// @param isExact see [KeyRights#exactWords]
    List<String> words(boolean isExact) {
        List<String> words = new ArrayList<>(isExact ? keys.exactWords() : keys.words());
        if (!channels.isAll()) words.add("resetchannels");
        words.addAll(channels.words());
        words.addAll(commands.words());
        return words;
    }

    /// A selector while rules are applied to it.
    static final class Draft {
        private CommandRights commands;
        private boolean hasAllKeys;
        private final Map<String, KeyPattern> keys = new LinkedHashMap<>();
        private boolean hasAllChannels;
        private final Set<String> channels;

        Draft(Selector from) {
            commands = from.commands();
            hasAllKeys = from.keys().isAll();
            for (KeyPattern pattern : from.keys().patterns()) keys.put(pattern.identity(), pattern);
            hasAllChannels = from.channels().isAll();
            channels = new LinkedHashSet<>(from.channels().patterns());
        }

        /// @param isOtherName see [CommandRights#with]
        /// @throws WrongRule if the rule is malformed, or has no effect
        void apply(String word, Predicate<String> isOtherName) {
            switch (Words.lower(word)) {
                case "allkeys", "~*" -> resetKeys(true);
                case "resetkeys" -> resetKeys(false);
                case "allchannels", "&*" -> resetChannels(true);
                case "resetchannels" -> resetChannels(false);
                case "allcommands", "+@all" -> commands = CommandRights.ALL;
                case "nocommands", "-@all" -> commands = CommandRights.NONE;
                case "alldbs" -> {} // Valkey 9 writes it; every user has all databases
                case "" -> throw WrongRule.syntax();
                default -> add(word, isOtherName);
            }
        }

        private void add(String word, Predicate<String> isOtherName) {
            if (word.matches("(?i)db=.*|resetdbs"))
                throw new WrongRule("A user cannot be confined to databases: use patterns of keys instead");
            switch (word.charAt(0)) {
                case '~', '%' -> {
                    if (hasAllKeys) throw WrongRule.afterAll("keys", "patterns");
                    KeyPattern pattern = KeyPattern.parse(word);
                    keys.merge(pattern.identity(), pattern, KeyPattern::plus);
                }
                case '&' -> {
                    if (hasAllChannels) throw WrongRule.afterAll("channels", "channels");
                    if (Words.hasSpaces(word)) throw WrongRule.syntax();
                    channels.add(word.substring(1));
                }
                case '+', '-' -> commands = commands.with(word, isOtherName);
                default -> throw WrongRule.syntax();
            }
        }

        private void resetKeys(boolean toAll) {
            hasAllKeys = toAll;
            keys.clear();
        }

        private void resetChannels(boolean toAll) {
            hasAllChannels = toAll;
            channels.clear();
        }

        Selector done() {
            return new Selector(
                    commands, new KeyRights(hasAllKeys, keys.values()), new ChannelRights(hasAllChannels, channels));
        }
    }
}
