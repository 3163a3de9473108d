package io.quorate.core.command;

import io.quorate.core.table.ReadLevel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A request without the modifiers in front of its command, as in `AT eventual GET k`.
///
/// @param arguments arguments of the command itself, its name first
/// @param terms the terms that the modifiers ask for
public record Modified(byte[][] arguments, RequestOptions terms) {
    private static final byte[] AT = {'A', 'T'};
    private static final byte[] AFTER = {'A', 'F', 'T', 'E', 'R'};

    /// True if a command modifies the one that follows it.
    public static boolean isModifier(@Nullable Command command) {
        return command != null && command.is(Command.Flag.PREFIX);
    }

    /// A request with a consistency level in front of its command.
    public static byte[][] at(ReadLevel level, byte[][] arguments) {
        return at(Levels.word(level), arguments);
    }

    /// A request with a number of replicas in front of its command.
    public static byte[][] at(Count count, byte[][] arguments) {
        return at(count.word(), arguments);
    }

    /// A request with a session token in front of its command.
    public static byte[][] after(byte[] token, byte[][] arguments) {
        return with(AFTER, token, arguments);
    }

    private static byte[][] at(String word, byte[][] arguments) {
        return with(AT, word.getBytes(StandardCharsets.US_ASCII), arguments);
    }

    private static byte[][] with(byte[] modifier, byte[] value, byte[][] arguments) {
        byte[][] modified = new byte[arguments.length + 2][];
        modified[0] = modifier;
        modified[1] = value;
        System.arraycopy(arguments, 0, modified, 2, arguments.length);
        return modified;
    }

    /// The command of a request, after its modifiers; null if there is none.
    public static @Nullable Command commandOf(CommandTable commands, byte[][] request) {
        Command first = commands.find(request[0]);
        if (first == null || !isModifier(first)) return first == null ? null : CommandTable.resolve(first, request);
        try {
            byte[][] behind = of(commands, request).arguments();
            Command named = commands.find(behind[0]);
            return named == null ? null : CommandTable.resolve(named, behind);
        } catch (Refusal _) {
            return null; // the refusal is sent when the request is carried out
        }
    }

    /// The command behind the modifiers of a request, even if their values are wrong; null if there is none.
    public static @Nullable Command behind(CommandTable commands, byte[][] request) {
        for (int place = 0; place < request.length; ) {
            Command command = commands.find(request[place]);
            if (command == null || !isModifier(command)) return command;
            place += -command.arity() - 1;
        }
        return null;
    }

    /// Removes the modifiers from a request, however many there are.
    ///
    /// @throws Refusal if a modifier is given twice or is invalid
    public static Modified of(CommandTable commands, byte[][] request) {
        Optional<ReadLevel> level = Optional.empty();
        Optional<Count> count = Optional.empty();
        boolean wantsReceipt = false;
        Guards guards = Guards.NONE;
        Optional<byte[]> after = Optional.empty();
        int place = 0;
        while (place < request.length) {
            Command modifier = commands.find(request[place]);
            if (modifier == null || !isModifier(modifier)) break;
            if (!modifier.accepts(request.length - place)) throw new Refusal(Errors.wrongArity(modifier.name()));
            boolean isGiven;
            switch (modifier.name()) {
                case "at" -> {
                    isGiven = level.isPresent() || count.isPresent();
                    count = Count.of(Errors.quoted(request[place + 1]).toLowerCase(Locale.ROOT));
                    if (count.isEmpty() && !isGiven) level = Optional.of(Levels.parse(request[place + 1]));
                }
                case "after" -> {
                    isGiven = after.isPresent();
                    after = Optional.of(request[place + 1]);
                }
                case "once" -> {
                    isGiven = guards.once().isPresent();
                    guards = guards.withOnce(request[place + 1]);
                }
                case "fenced" -> {
                    isGiven = guards.fence().isPresent();
                    guards = guards.withFence(request[place + 1], request[place + 2]);
                }
                default -> {
                    isGiven = wantsReceipt;
                    wantsReceipt = true;
                }
            }
            if (isGiven) throw new Refusal("ERR " + Errors.quoted(request[place]) + " is given twice");
            place += -modifier.arity() - 1; // all of its least arguments but the name of the next command
        }
        var terms = new RequestOptions(level, count, wantsReceipt, 0, guards, after);
        return new Modified(Arrays.copyOfRange(request, place, request.length), terms);
    }
}
