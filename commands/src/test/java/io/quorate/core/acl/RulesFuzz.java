package io.quorate.core.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.catalog.DataCommands;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives fuzzed rules to a user. They must be refused, or make a user whose stored rules bring back the same user with
/// the same rights, also from one line of a file.
public final class RulesFuzz {
    private static final List<Command> COMMANDS = DataCommands.all(CommandLimits.of(1 << 20));

    private RulesFuzz() {}

    /// @param data a rule in each line; the first byte chooses `acl-pubsub-default`
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length < 2) return;
        boolean hasAllChannels = (data[0] & 1) != 0;
        List<byte[]> rules = split(new String(data, 1, data.length - 1, ISO_8859_1), "\n");
        Account account;
        try {
            account = Account.named("ada", hasAllChannels).apply(rules, hasAllChannels, List.of("once"));
        } catch (RuleException refused) {
            if (refused.index() < 0 || refused.index() >= rules.size())
                throw new AssertionError("no such rule", refused);
            return;
        }
        String line = account.rules().stream()
                .map(rule -> new String(rule, ISO_8859_1))
                .collect(Collectors.joining(" "));
        if (line.contains("\n") || line.contains("\r")) throw new AssertionError("several lines: " + line);
        for (List<byte[]> stored : List.of(account.rules(), split(line, " "))) {
            Account same = Account.restore("ada", stored);
            if (!same.equals(account)) throw new AssertionError("changed by storing: " + line);
            if (!rights(same, rules).equals(rights(account, rules))) throw new AssertionError("other rights: " + line);
        }
    }

    /// The answers for all commands, and for the ends of the rules as names of channels.
    private static List<Boolean> rights(Account account, List<byte[]> rules) {
        Stream<Boolean> commands = COMMANDS.stream()
                .map(command ->
                        account.mayRun(command.name(), command.aclCategories().toArray(Command.Category[]::new)));
        Stream<Boolean> channels = rules.stream()
                .filter(rule -> rule.length > 0)
                .map(rule -> account.mayHear(Arrays.copyOfRange(rule, 1, rule.length), false));
        return Stream.concat(commands, channels).toList();
    }

    private static List<byte[]> split(String text, String separator) {
        return Stream.of(text.split(separator, -1))
                .map(word -> word.getBytes(ISO_8859_1))
                .toList();
    }
}
