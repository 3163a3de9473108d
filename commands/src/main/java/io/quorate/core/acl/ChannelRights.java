package io.quorate.core.acl;

import io.quorate.core.command.Command;
import io.quorate.core.command.Glob;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/// The channels that a selector allows.
final class ChannelRights {
    private final boolean isAll;
    private final byte[][] patterns;
    private final Glob[] globs;

    ChannelRights(boolean isAll, Collection<String> patterns) {
        this.isAll = isAll;
        this.patterns = patterns.stream().map(Words::bytes).toArray(byte[][]::new);
        globs = Arrays.stream(this.patterns).map(Glob::new).toArray(Glob[]::new);
    }

    boolean isAll() {
        return isAll;
    }

    List<String> patterns() {
        return Arrays.stream(patterns).map(Words::text).toList();
    }

    /// The rules, without `resetchannels`.
    List<String> words() {
        return isAll
                ? List.of("&*")
                : patterns().stream().map(pattern -> '&' + pattern).toList();
    }

    /// @param isPattern whether the name is a pattern itself, which must then equal one of the rules
    boolean allow(byte[] name, boolean isPattern) {
        if (isAll) return true;
        for (int i = 0; i < patterns.length; i++) {
            if (isPattern ? Arrays.equals(patterns[i], name) : globs[i].matches(name, 0, name.length)) return true;
        }
        return false;
    }

    /// The index of the first channel of a request that is not allowed; [KeyRights#NO_PLACE] if there is none.
    int deniedPlace(Command command, byte[][] arguments) {
        if (isAll || !command.is(Command.Flag.PUBSUB)) return KeyRights.NO_PLACE;
        int count = switch (command.name()) {
            case "publish", "spublish" -> Math.min(1, arguments.length - 1);
            case "subscribe", "ssubscribe", "psubscribe" -> arguments.length - 1;
            default -> 0;
        };
        boolean isPattern = command.name().equals("psubscribe");
        for (int place = 1; place <= count; place++) if (!allow(arguments[place], isPattern)) return place;
        return KeyRights.NO_PLACE;
    }
}
