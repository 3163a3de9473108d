package io.quorate.core.acl;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Category;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The commands that a selector allows: all or none, then changed by rules in their order.
///
/// The last rule that covers a command decides. Its verdict is kept by the number of the command's name, so a
/// check costs the same for any number of rules.
final class CommandRights {
    /// Most rules: some times the number of commands. Only rules about first arguments can be more.
    private static final int RULES_MAX = 2_000;

    private static final byte UNKNOWN = 0;
    private static final byte ALLOWED = 1;
    private static final byte DENIED = 2;
    private static final byte BY_FIRST_ARGUMENT = 3;

    static final CommandRights ALL = new CommandRights(true, List.of());
    static final CommandRights NONE = new CommandRights(false, List.of());

    /// @param name lower case: `@category`, `command`, `container|sub` or `command|first-argument`
    private record Rule(
            boolean allows, String name, @Nullable Category category) {
        boolean covers(String command, Set<Category> categories) {
            return category != null ? categories.contains(category) : command.equals(name) || isBelow(command, name);
        }
    }

    private final boolean beginsWithAll;
    private final List<Rule> rules;
    private final boolean isAll;

    /// Verdicts by the commands' numbers, filled when first needed. Threads that race write the same value.
    /// Empty without rules, so that a program whose users have none does not load the declarations.
    private final byte[] verdicts;

    private CommandRights(boolean beginsWithAll, List<Rule> rules) {
        this.beginsWithAll = beginsWithAll;
        this.rules = List.copyOf(rules);
        verdicts = new byte[rules.isEmpty() ? 0 : RuleNames.count()];
        isAll = beginsWithAll && rules.stream().allMatch(Rule::allows);
    }

    /// True if a name is that of a subcommand or of a first argument of another.
    private static boolean isBelow(String name, String above) {
        return name.length() > above.length() && name.charAt(above.length()) == '|' && name.startsWith(above);
    }

    // ---- Rules ----

    /// The rights after one more rule. It replaces earlier rules about the same name, and about its subcommands.
    ///
    /// @param word begins with `+` or `-`
    /// @param isOtherName true for prefixes; in stored rules for any name, which a newer release may have written
    /// @throws WrongRule if the rule is malformed
    CommandRights with(String word, Predicate<String> isOtherName) {
        boolean allows = word.charAt(0) == '+';
        String name = Words.lower(word.substring(1));
        Category category = categoryOf(name);
        if (category == null) check(name, allows, isOtherName.or(each -> RuleNames.numberOf(each) != RuleNames.NONE));
        List<Rule> next = new ArrayList<>(rules);
        next.removeIf(rule -> rule.name().equals(name) || isBelow(rule.name(), name));
        next.add(new Rule(allows, name, category));
        if (next.size() > RULES_MAX) throw new WrongRule("A selector has at most " + RULES_MAX + " command rules");
        return new CommandRights(beginsWithAll, next);
    }

    private static @Nullable Category categoryOf(String name) {
        if (!name.startsWith("@")) return null;
        for (Category category : Category.values()) if (category.printed().equals(name)) return category;
        return null;
    }

    private static void check(String name, boolean allows, Predicate<String> isKnown) {
        if (isKnown.test(name)) return;
        int bar = name.lastIndexOf('|');
        if (!allows || bar < 0) throw WrongRule.unknownName();
        String command = name.substring(0, bar);
        if (!isKnown.test(command)) throw WrongRule.unknownName();
        if (command.contains("|")) throw new WrongRule("Allowing first-arg of a subcommand is not supported");
        if (bar == name.length() - 1) throw WrongRule.syntax();
        if (RuleNames.isContainer(command)) throw WrongRule.unknownName();
        if (Words.hasSpaces(name)) throw WrongRule.syntax();
    }

    /// The rules that lead to these rights.
    List<String> words() {
        List<String> words = new ArrayList<>();
        words.add(beginsWithAll ? "+@all" : "-@all");
        for (Rule rule : rules) words.add((rule.allows() ? '+' : '-') + rule.name());
        return words;
    }

    // ---- Checks ----

    boolean isAll() {
        return isAll;
    }

    /// @param arguments the name first
    boolean allow(Command command, byte[][] arguments) {
        if (isAll) return true;
        if (rules.isEmpty()) return command.is(Command.Flag.NO_AUTH);
        int number = RuleNames.numberOf(command.name());
        byte verdict = number == RuleNames.NONE ? UNKNOWN : verdicts[number];
        if (verdict == UNKNOWN) {
            verdict = verdictOn(command);
            if (number != RuleNames.NONE) verdicts[number] = verdict;
        }
        if (verdict != BY_FIRST_ARGUMENT) return verdict == ALLOWED;
        return arguments.length > 1 && allowFirstArgument(command, arguments[1]);
    }

    /// True if a command is allowed with any arguments.
    boolean allow(String name, Set<Category> categories) {
        int last = lastCovering(name, categories);
        return last < 0 ? beginsWithAll : rules.get(last).allows();
    }

    private byte verdictOn(Command command) {
        Set<Category> categories = command.aclCategories();
        if (command.is(Command.Flag.NO_AUTH) || allow(command.name(), categories)) return ALLOWED;
        boolean isUnnamed = lastCovering(command.name(), categories) < 0;
        if (isUnnamed && accompaniesOthers(command) && rules.stream().anyMatch(Rule::allows)) return ALLOWED;
        boolean hasFirstArguments = command.subcommands().isEmpty()
                && rules.stream().anyMatch(rule -> isBelow(rule.name(), command.name()));
        return hasFirstArguments ? BY_FIRST_ARGUMENT : DENIED;
    }

    /// True for the prefixes and `SESSION`. They do nothing by themselves, and clients add them to other commands, so
    /// rules written for Redis need not name them.
    private static boolean accompaniesOthers(Command command) {
        return command.is(Command.Flag.PREFIX) || command.name().equals("session");
    }

    private int lastCovering(String name, Set<Category> categories) {
        int index = rules.size() - 1;
        while (index >= 0 && !rules.get(index).covers(name, categories)) index--;
        return index;
    }

    private boolean allowFirstArgument(Command command, byte[] argument) {
        Set<Category> categories = command.aclCategories();
        for (int i = rules.size() - 1; i >= 0 && !rules.get(i).covers(command.name(), categories); i--) {
            String name = rules.get(i).name();
            if (isBelow(name, command.name()) && endsWith(name, command.name().length() + 1, argument)) return true;
        }
        return false;
    }

    private static boolean endsWith(String name, int from, byte[] argument) {
        if (name.length() - from != argument.length) return false;
        for (int i = 0; i < argument.length; i++) {
            if (name.charAt(from + i) != Words.lower((char) (argument[i] & 0xff))) return false;
        }
        return true;
    }
}
