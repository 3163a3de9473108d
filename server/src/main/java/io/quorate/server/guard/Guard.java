package io.quorate.server.guard;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Configuration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Checks the logins of all ports of a node, slows guessers down, and keeps the audit log. Any thread may call.
public final class Guard {
    /// The outcome of a login.
    public sealed interface Verdict {
        record Accepted(Account account) implements Verdict {}

        /// The user does not exist or is switched off, or the password is wrong.
        record Wrong() implements Verdict {}

        /// The password was not checked, because the delay after a failed login has not passed.
        record TooEarly(long waitNanos) implements Verdict {
            /// The error for a client that cannot be made to wait.
            public String error() {
                return "TRYAGAIN too many failed logins from this address: the next is checked in "
                        + (TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1) + " ms (see limits.login-delay)";
            }
        }
    }

    /// Longest wait of one login after failed ones. It is then refused unchecked, so that logins do not pile up.
    public static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final LoginDelays delays = new LoginDelays();
    private final Audit audit;
    private volatile Configuration configuration;
    private long failedCount;

    public Guard(Configuration configuration, Audit audit) {
        this.configuration = configuration;
        this.audit = audit;
    }

    /// Applies a configuration changed by `CONFIG SET`.
    public void configure(Configuration changed) {
        configuration = changed;
    }

    /// The current configuration.
    public Configuration configuration() {
        return configuration;
    }

    public Audit audit() {
        return audit;
    }

    /// Time until a login of this user from this address is checked; 0 if it is checked now.
    public synchronized long waitNanos(Origin origin, String user) {
        long max = configuration.get(AbuseKeys.LOGIN_DELAY).toNanos();
        return delays.waitNanos(origin.network(), user, System.nanoTime(), max);
    }

    /// Checks a password, unless the login has to wait. A failure is counted and audited here; a success is audited
    /// by the caller, which may still refuse the client.
    ///
    /// @param via the kind of port, for the audit log
    public synchronized Verdict check(Accounts accounts, Origin origin, Audit.Via via, String user, byte[] password) {
        long waitNanos = waitNanos(origin, user);
        if (waitNanos > 0) return new Verdict.TooEarly(waitNanos);
        Optional<Account> account = accounts.authenticate(user, password);
        if (account.isPresent()) {
            // A user without a password proves nothing, but has no password to guess either.
            delays.succeeded(origin.network(), user, System.nanoTime());
            return new Verdict.Accepted(account.get());
        }
        failedCount++;
        delays.failed(origin.network(), user, System.nanoTime());
        // A name that no user has may be a password in the wrong place.
        audit.loginFailed(origin, via, accounts.find(user).isPresent() ? user : null);
        return new Verdict.Wrong();
    }

    /// Number of failed logins since the start.
    public synchronized long failedCount() {
        return failedCount;
    }
}
