package io.quorate.core.shard.auth;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.acl.Denial;
import io.quorate.core.acl.NamedTables;
import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RequestOptions;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.table.TableName;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds requests to the rights of their users.
///
/// The node that a client asks checks each request before it begins. A leader checks the forwarded requests that name
/// keys once more, and the commands of transactions and scripts when they run. Forwarded requests without keys are
/// parts that the asking node has made, such as the `SCAN`s of a `KEYS`; the leader only has to know their user.
public final class Authorizer {
    private static final Tag<LastGrant> STATE = new Tag<>();
    private static final String NOAUTH = "NOAUTH Authentication required.";

    /// Receives each request that is refused for lack of a right.
    @FunctionalInterface
    public interface Listener {
        void denied(Connection connection, Denial denial, Denial.Context context);
    }

    /// The account of a connection's user, while neither the user nor the accounts change.
    ///
    /// @param account has no rights if the user is unknown
    private record Grant(Accounts accounts, User user, Account account, boolean isKnown) {}

    /// The state of a connection.
    private static final class LastGrant {
        private @Nullable Grant grant;
    }

    private final Supplier<CommandTable> commands;
    private final Partitions partitions;
    private final NamedTables tables = this::isOfNamedTable;
    private Supplier<Accounts> accounts = () -> Accounts.OPEN;
    private Listener listener = (_, _, _) -> {};

    public Authorizer(Supplier<CommandTable> commands, Partitions partitions) {
        this.commands = commands;
        this.partitions = partitions;
    }

    /// Sets the source of the users, which is asked for each request. It returns the same object until they change.
    public void follow(Supplier<Accounts> source) {
        accounts = source;
    }

    /// Sets the receiver of refusals.
    public void listen(Listener receiver) {
        listener = receiver;
    }

    /// The current users.
    public Accounts accounts() {
        return accounts.get();
    }

    /// The tables as this node knows them.
    public NamedTables tables() {
        return tables;
    }

    private boolean isOfNamedTable(byte[] key) {
        try {
            return !partitions.tableOf(key).name().equals(TableName.DEFAULT);
        } catch (Refusal _) {
            // The table is being created, moved or dropped. Its requests are refused, whatever the rights.
            for (byte each : key) if (each == ':') return true;
            return false;
        }
    }

    /// The account of a caller's user. It has no rights if the user is unknown, or has not logged in.
    public Account accountOf(Caller caller) {
        return grantOf((Connection) caller).account();
    }

    @SuppressWarnings("ReferenceEquality") // changed accounts are another object
    private Grant grantOf(Connection connection) {
        LastGrant last = connection.state(STATE, LastGrant::new);
        Grant grant = last.grant;
        Accounts now = accounts.get();
        User user = connection.client().user();
        if (grant != null
                && grant.accounts() == now
                && (grant.user() == user || grant.user().equals(user))) {
            return grant;
        }
        Account found =
                user.equals(User.NODE) ? Account.NODE : now.find(user.name()).orElse(null);
        grant = new Grant(now, user, found == null ? Account.named(user.name(), false) : found, found != null);
        last.grant = grant;
        return grant;
    }

    // ---- Questions, which report nothing ----

    /// The reason why an account may not send a command with its prefixes; null if it may.
    public @Nullable Denial denial(Account account, Invocation invocation) {
        return denial(account, invocation, _ -> true);
    }

    private @Nullable Denial denial(Account account, Invocation invocation, Predicate<Prefix> isChecked) {
        Denial denial = account.denial(invocation.command(), invocation.arguments(), tables);
        if (invocation.options().prefixes().isEmpty()) return denial;
        for (RequestOptions.Given given : invocation.options().prefixes()) {
            if (denial != null || !isChecked.test(given.prefix())) continue;
            byte[][] keys = given.prefix().keys(given.words()).toArray(byte[][]::new);
            denial = account.denial(given.command(), RequestOptions.prepend(keys, given.words()[0]), tables);
        }
        return denial;
    }

    /// True if a connection's user may send a command.
    public boolean allows(Connection connection, Command command, byte[][] arguments) {
        return accountOf(connection).denial(command, arguments, tables) == null;
    }

    /// As above, for a command that exists and has no subcommands.
    public boolean allows(Connection connection, byte[][] arguments) {
        return allows(connection, Objects.requireNonNull(commands.get().find(arguments[0])), arguments);
    }

    /// True if a caller's user may read a key, and so learn its name.
    public boolean mayRead(Caller caller, byte[] key) {
        return accountOf(caller).mayRead(key, tables);
    }

    /// True if a caller's user may read all keys, and so learn the gathered prefixes.
    public boolean mayReadAll(Caller caller) {
        Account account = accountOf(caller);
        return account.hasAllRights() || account.mayReadAll();
    }

    /// See [Caller#readsAllKeys].
    public boolean allowsReadingAll(Connection connection, byte[][] arguments) {
        Account account = accountOf(connection);
        if (account.hasAllRights()) return true;
        return account.readsAllKeys(Objects.requireNonNull(commands.get().find(arguments[0])), arguments, tables);
    }

    /// @throws Refusal if a connection has not logged in
    public static void checkLoggedIn(Connection connection) {
        if (connection.client().user().equals(User.ANONYMOUS)) throw new Refusal(NOAUTH);
    }

    // ---- Checks, which report their refusals ----

    /// Refuses a request before it begins, or is queued, unless its user and its client allow it.
    public Verdict admit(Request request) {
        Client client = request.connection().client();
        client.asksFor(request.command());
        Reply refusal = refusal(request);
        return Verdict.refuseIf(refusal != null ? refusal : client.refusal(request.command()));
    }

    private @Nullable Reply refusal(Request request) {
        Connection connection = request.connection();
        Grant grant = grantOf(connection);
        if (grant.account().hasAllRights() || request.command().is(Command.Flag.NO_AUTH)) return null;
        if (grant.user().equals(User.ANONYMOUS)) return Reply.error(NOAUTH);
        if (connection.isNode()) return refusalAtLeader(request, grant);
        Denial denial = denial(grant.account(), request.invocation());
        if (denial == null) return null;
        listener.denied(
                connection, denial, MultiState.isOpen(connection) ? Denial.Context.MULTI : Denial.Context.TOPLEVEL);
        return Reply.error((request.isExec() ? "EXECABORT Transaction discarded because of: NOPERM " : "NOPERM ")
                + denial.brief());
    }

    private @Nullable Reply refusalAtLeader(Request request, Grant grant) {
        Connection connection = request.connection();
        // A transaction stands or falls with its EXEC. Behind a refused MULTI the commands could run one by one.
        if (!request.isExec()
                && (MultiState.isOpen(connection) || request.command().name().equals("multi"))) return null;
        // A blocking command that is sent again may have taken data already, and must get that reply.
        if (request.mayBeDone()) return null;
        if (!grant.isKnown()) return Reply.error(unknown(grant));
        if (request.command().keys().isEmpty()) return null;
        // The other prefixes may be those that the asking node has added.
        Denial denial = denial(grant.account(), request.invocation(), Prefix::isForwarded);
        if (denial == null) return null;
        listener.denied(connection, denial, Denial.Context.TOPLEVEL);
        return Reply.error("NOPERM " + denial.brief());
    }

    private static String unknown(Grant grant) {
        return "TRYAGAIN the leader does not know user '" + grant.user().name() + "': nothing was done";
    }

    /// Checks a blocking command that has waited, or may have.
    ///
    /// @throws Refusal if its user has lost the right meanwhile
    public void checkWoken(Request request, Execution execution) {
        Connection connection = request.connection();
        Grant grant = grantOf(connection);
        if (grant.account().hasAllRights()) return;
        if (!grant.isKnown() && connection.isNode()) throw new Refusal(unknown(grant));
        Denial denial = denial(grant.account(), request.invocation(), Prefix::isForwarded);
        if (denial == null) return;
        report(execution, denial, Denial.Context.TOPLEVEL);
        throw new Refusal("NOPERM " + denial.brief());
    }

    /// The text of the error for a queued command that its user may not run any more; null if it may run.
    ///
    /// @param exec the run of the `EXEC`
    @Nullable
    public String errorAtExec(Execution exec, Invocation entry) {
        Account account = accountOf(exec.caller());
        if (account.hasAllRights()) return null;
        Denial denial = denial(account, entry);
        if (denial == null) return null;
        report(exec, denial, Denial.Context.MULTI);
        return "NOPERM " + denial.atExec();
    }

    /// Reports a refusal within a run, once that run is known to count.
    public void report(Execution execution, Denial denial, Denial.Context context) {
        execution.effect(() -> listener.denied((Connection) execution.caller(), denial, context));
    }
}
