package io.quorate.server.command;

import io.quorate.core.acl.Denial;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.config.AclKeys;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Origin;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.stats.DenialLog;
import java.nio.charset.StandardCharsets;

/// Records the commands and logins that this node refuses.
public record Denials(Host host, DenialLog log) implements Authorizer.Listener {

    @Override
    public void denied(Connection connection, Denial denial, Denial.Context context) {
        var event = new DenialLog.Event(denial.reason().printed(), context.printed(), denial.object(), denial.user());
        add(event, describe(connection, denial.user()));
        Origin origin = connection.client() instanceof ClientConnection client
                ? client.state().origin()
                : new Origin(nodeAddress(connection), "", false);
        Audit.Via via = connection.isNode() ? Audit.Via.NODE : Audit.Via.CLIENT;
        host.facts()
                .guard()
                .audit()
                .refused(origin, via, denial.user(), denial.reason().printed(), denial.objectText());
    }

    /// Records a wrong password.
    ///
    /// @param command the command that has sent it, `AUTH` or `HELLO`
    void refusedLogin(ClientConnection client, String user, String command) {
        Denial.Context context =
                MultiState.isOpen(client.connection()) ? Denial.Context.MULTI : Denial.Context.TOPLEVEL;
        byte[] object = command.getBytes(StandardCharsets.UTF_8);
        add(new DenialLog.Event("auth", context.printed(), object, user), ClientLine.of(client));
    }

    private void add(DenialLog.Event event, String client) {
        log.add(event, client, System.currentTimeMillis(), host.configuration().get(AclKeys.LOG_ENTRIES_MAX));
    }

    /// A client as in `CLIENT LIST`. Of another node's client only that node is known.
    private String describe(Connection connection, String user) {
        if (connection.client() instanceof ClientConnection client) return ClientLine.of(client);
        return "id=" + connection.id() + " addr=" + nodeAddress(connection) + " laddr= fd=-1 name=(forwarded) user="
                + user;
    }

    private String nodeAddress(Connection connection) {
        return connection
                .client()
                .origin()
                .flatMap(from -> host.topology().flatMap(topology -> topology.place(from.node())))
                .map(place -> place.addresses().plain().toString())
                .orElse("");
    }
}
