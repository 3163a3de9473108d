package io.quorate.server.command;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Refusal;
import io.quorate.core.identity.User;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.guard.Origin;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.ClientConnection;

/// Checks the passwords of clients that log in.
final class Password {
    static final String WRONG = "WRONGPASS invalid username-password pair or user is disabled.";

    private Password() {}

    /// The user that a client logs in as.
    ///
    /// @throws Refusal `WRONGPASS` if the login is wrong or the user is off; another error for a limit
    static User check(Host host, String user, byte[] password, ClientConnection client) {
        Guard guard = host.facts().guard();
        Origin origin = client.state().origin();
        Guard.Verdict verdict = guard.check(host.users().accounts(), origin, Audit.Via.CLIENT, user, password);
        if (verdict instanceof Guard.Verdict.TooEarly early) throw new Refusal(early.error());
        if (verdict instanceof Guard.Verdict.Accepted(Account account)) {
            String full = account.user().equals(client.user())
                    ? null
                    : host.clients().entrance().userRefusal(origin, account.user());
            if (full != null) throw new Refusal(full);
            guard.audit().login(origin, Audit.Via.CLIENT, user);
            return account.user();
        }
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
