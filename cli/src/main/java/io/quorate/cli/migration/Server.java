package io.quorate.cli.migration;

import io.quorate.cli.status.ClientPort;
import io.quorate.server.client.RespClient;
import io.quorate.server.tls.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.OptionalInt;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// A server that speaks the Redis protocol, from an address `redis://[[user]:password@]host[:port][/database]`.
///
/// @param database empty if the address has none, which means 0
/// @param user empty for the default user
/// @param password empty if the server has none
/// @param tls empty for plain text
public record Server(
        String host, int port, OptionalInt database, String user, String password, Optional<SSLContext> tls) {
    /// Reading a large value takes some time.
    private static final int ANSWER_MILLIS_MAX = 60_000;

    private static final int PROBE_MILLIS_MAX = 5_000;

    /// @throws IllegalArgumentException with the reason, if the address is invalid
    public static Server of(String address) {
        return Address.parse(address);
    }

    /// The same server, reached with TLS.
    public Server with(SSLContext context) {
        return new Server(host, port, database, user, password, Optional.of(context));
    }

    /// Another node of the same cluster.
    Server at(String otherHost, int otherPort) {
        return new Server(otherHost, otherPort, database, user, password, tls);
    }

    /// The same server with another login. An empty part stays as the address has it.
    public Server withLogin(String otherUser, String otherPassword) {
        return new Server(
                host,
                port,
                database,
                otherUser.isEmpty() ? user : ClientPort.bytes(otherUser),
                otherPassword.isEmpty() ? password : ClientPort.bytes(otherPassword),
                tls);
    }

    /// Connects and authenticates.
    ///
    /// @throws MigrationException with the reason, if the server does not answer or refuses
    RespClient connect() throws IOException {
        return connect(database.orElse(0));
    }

    /// Like [#connect()], but to another database.
    RespClient connect(int number) throws IOException {
        return connect(number, ANSWER_MILLIS_MAX);
    }

    /// Connects for short questions, to a server that may be gone.
    RespClient probe() throws IOException {
        return connect(0, PROBE_MILLIS_MAX);
    }

    private RespClient connect(int number, int answerMillis) throws IOException {
        RespClient client;
        var address = InetSocketAddress.createUnresolved(host, port);
        try {
            client = new RespClient(address, answerMillis, tls.orElse(null));
        } catch (UnknownHostException _) {
            throw new MigrationException("unknown host '" + host + "'");
        } catch (SSLException failure) {
            throw new MigrationException(this + ": " + TlsFailure.of(failure), failure);
        } catch (IOException nobody) {
            throw new MigrationException("no server answers at " + this + ": " + nobody.getMessage(), nobody);
        }
        try {
            if (!password.isEmpty() || !user.isEmpty()) {
                require(user.isEmpty() ? client.ask("AUTH", password) : client.ask("AUTH", user, password));
            }
            require(client.ask("PING"));
            if (number != 0) require(client.ask("SELECT", "" + number));
            return client;
        } catch (IOException failure) {
            client.close();
            if (!TlsFailure.isTls(failure)) throw failure;
            throw new MigrationException(this + ": " + TlsFailure.of(failure), failure);
        }
    }

    private void require(@Nullable Object answer) throws MigrationException {
        if (!(answer instanceof RespClient.Refused(String message))) return;
        // A cause marks a failure that may pass.
        boolean mayPass = message.matches("(LOADING|TRYAGAIN|CLUSTERDOWN|OVERLOADED|BUSY|MASTERDOWN|ERR max number).*");
        throw mayPass
                ? new MigrationException(this + ": " + message, new IOException(message))
                : new MigrationException(this + ": " + message);
    }

    String address() {
        return host + ":" + port;
    }

    /// The server's address without the password.
    @Override
    public String toString() {
        return (tls.isPresent() ? "rediss://" : "redis://") + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":"
                + port + (database.orElse(0) == 0 ? "" : "/" + database.getAsInt());
    }
}
