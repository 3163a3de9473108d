package io.quorate.server.console;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.shard.Shard;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/// The user who looks at the console.
record Viewer(Account account, Shard shard) {
    /// The reason why the user may not send a command; empty if it may.
    Optional<String> whyNot(String... words) {
        byte[][] request = request(words);
        Command command =
                CommandTable.resolve(Objects.requireNonNull(shard.commands().find(request[0])), request);
        if (account.denial(command, request, shard.rights().tables()) == null) return Optional.empty();
        return Optional.of("user " + account.name() + " lacks the right to " + String.join(" ", words));
    }

    boolean mayRead(byte[] key) {
        return account.mayRead(key, shard.rights().tables());
    }

    static byte[][] request(String... words) {
        return Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }
}
