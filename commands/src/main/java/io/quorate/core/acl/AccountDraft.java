package io.quorate.core.acl;

import io.quorate.core.wire.Digests;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// An account while rules are applied to it. A wrong rule leaves the account that it began with unchanged.
final class AccountDraft {
    private static final int HASH_CHARS = 64;

    private final String name;
    private final boolean hasAllChannels;
    private final Predicate<String> isOtherName;
    private boolean isOn;
    private boolean needsNoPassword;
    private boolean skipsSanitizing;
    private final Set<String> hashes;
    private Selector.Draft root;
    private final List<Selector> others;

    /// @param hasAllChannels whether a new selector, and an account after `reset`, has all channels
    /// @param isOtherName see [CommandRights#with]
    AccountDraft(Account from, boolean hasAllChannels, Predicate<String> isOtherName) {
        this.hasAllChannels = hasAllChannels;
        this.isOtherName = isOtherName;
        name = from.name();
        isOn = from.isOn();
        needsNoPassword = from.needsNoPassword();
        skipsSanitizing = from.skipsSanitizing();
        hashes = new LinkedHashSet<>(from.passwordHashes());
        List<Selector> selectors = from.selectors();
        root = new Selector.Draft(selectors.getFirst());
        others = new ArrayList<>(selectors.subList(1, selectors.size()));
    }

    /// @param index place of the rule's first word among those that were given
    private record Rule(int index, String text) {}

    /// @throws RuleException for the first wrong rule
    Account apply(List<byte[]> words) {
        for (Rule rule : joined(words)) {
            try {
                apply(rule.text());
            } catch (WrongRule wrong) {
                throw RuleException.of(rule.index(), rule.text(), String.valueOf(wrong.getMessage()));
            }
        }
        List<Selector> selectors = new ArrayList<>(others);
        selectors.addFirst(root.done());
        return new Account(name, isOn, needsNoPassword, skipsSanitizing, List.copyOf(hashes), selectors, 0);
    }

    /// The rules, with the words of each selector joined.
    private static List<Rule> joined(List<byte[]> words) {
        List<Rule> rules = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            int first = i;
            String word = Words.text(words.get(i));
            var rule = new StringBuilder(word);
            while (word.startsWith("(") && rule.charAt(rule.length() - 1) != ')') {
                if (++i == words.size()) throw RuleException.unclosed(first, word);
                rule.append(' ').append(Words.text(words.get(i)));
            }
            rules.add(new Rule(first, rule.toString()));
        }
        return rules;
    }

    private void apply(String rule) {
        switch (Words.lower(rule)) {
            case "" -> {}
            case "on" -> isOn = true;
            case "off" -> isOn = false;
            case "sanitize-payload" -> skipsSanitizing = false;
            case "skip-sanitize-payload" -> skipsSanitizing = true;
            case "nopass" -> resetPasswords(true);
            case "resetpass" -> resetPasswords(false);
            case "clearselectors" -> others.clear();
            case "reset" -> reset();
            default -> applyWithValue(rule);
        }
    }

    private void applyWithValue(String rule) {
        String value = rule.substring(1);
        switch (rule.charAt(0)) {
            case '>' -> addPassword(Digests.sha256Hex(Words.bytes(value)));
            case '#' -> addPassword(checked(value));
            case '<' -> removePassword(Digests.sha256Hex(Words.bytes(value)));
            case '!' -> removePassword(checked(value));
            case '(' -> addSelector(value.substring(0, value.length() - 1));
            default -> root.apply(rule, isOtherName);
        }
    }

    private void reset() {
        resetPasswords(false);
        isOn = false;
        skipsSanitizing = false;
        root = new Selector.Draft(Selector.empty(hasAllChannels));
        others.clear();
    }

    private void addSelector(String rules) {
        var selector = new Selector.Draft(Selector.empty(hasAllChannels));
        for (String word : Words.split(rules)) selector.apply(word, isOtherName);
        others.add(selector.done());
    }

    private void resetPasswords(boolean toNone) {
        needsNoPassword = toNone;
        hashes.clear();
    }

    private void addPassword(String hash) {
        hashes.add(hash);
        needsNoPassword = false;
    }

    private void removePassword(String hash) {
        if (hashes.remove(hash)) return;
        throw new WrongRule("The password you are trying to remove from the user does not exist");
    }

    private static String checked(String hash) {
        boolean isHex = hash.chars().allMatch(c -> c >= '0' && c <= '9' || c >= 'a' && c <= 'f');
        if (isHex && hash.length() == HASH_CHARS) return hash;
        throw new WrongRule(
                "The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters");
    }
}
