package io.quorate.server.command;

import io.quorate.core.acl.Account;
import io.quorate.core.identity.User;
import java.util.Optional;
import io.quorate.core.command.Refusal;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.ClientConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// Checks the passwords of clients that log in.
final class Password {
    static final String WRONG = "WRONGPASS invalid username-password pair or user is disabled.";

    private Password() {}

    /// The user that a client logs in as.
    ///
    /// @throws Refusal `WRONGPASS` if the user or the password is wrong, or the user is off
    static User check(Host host, String user, byte[] password, ClientConnection client) {
        Optional<Account> account = host.users().accounts().authenticate(user, password);
        if (account.isPresent()) return account.get().user();
        if (host.clients().mayLogMisuse()) {
            NodeLog.warn(
                    "client.wrong-password",
                    "id",
                    client.id(),
                    "address",
                    client.state().address());
        }
        throw new Refusal(WRONG);
    }
}
