package io.quorate.server.guard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Secrets;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Configuration;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The audit log: one line of JSON for each login, refusal and administrative command. Any thread may call.
public final class Audit implements AutoCloseable {
    /// The kind of port at which something has happened.
    public enum Via {
        CLIENT,
        ADMIN,
        /// The peer port, before the other end has proven to be a node.
        PEER,
        /// Another node has forwarded the request; the address is that node's.
        NODE
    }

    /// An audit log that keeps nothing.
    public static final Audit OFF = new Audit(null);

    private final @Nullable AuditWriter writer;

    private Audit(@Nullable AuditWriter writer) {
        this.writer = writer;
    }

    /// Opens the file that `audit-log` names, if it names one.
    ///
    /// @throws IOException if the file cannot be written
    public static Audit open(Configuration configuration) throws IOException {
        String name = configuration.get(AbuseKeys.AUDIT_LOG);
        if (name.isEmpty()) return OFF;
        try {
            var file = new AuditFile(
                    Path.of(name),
                    configuration.get(AbuseKeys.AUDIT_LOG_BYTES),
                    configuration.count(AbuseKeys.AUDIT_LOG_FILES));
            return new Audit(AuditWriter.start(file::append));
        } catch (InvalidPathException wrong) {
            throw new IOException(wrong.getReason(), wrong);
        }
    }

    public boolean isOn() {
        return writer != null;
    }

    public void login(Origin origin, Via via, String user) {
        if (writer != null && writer.takesLogin()) writer.add(line("login", origin, via, user), true);
    }

    /// @param user null if no user has the name that was given
    void loginFailed(Origin origin, Via via, @Nullable String user) {
        if (writer != null && writer.takesRefusal()) writer.add(line("login-failed", origin, via, user), true);
    }

    /// Notes a request or a connection that was refused.
    ///
    /// @param user null before a login
    /// @param reason one word, such as `key`, or the key of a limit
    /// @param object the command, key, channel or path that was refused; empty for a connection
    public void refused(Origin origin, Via via, @Nullable String user, String reason, String object) {
        if (writer == null || !writer.takesRefusal()) return;
        writer.add(line("refused", origin, via, user).text("reason", reason).text("object", object), true);
    }

    /// Notes a connection that has failed in the handshake of TLS, or in that of the peer port.
    ///
    /// @param reason `tls` or `secret`
    /// @param port the key of the port
    /// @param why the cause, as in the node's log
    public void handshakeFailed(Origin origin, Via via, String reason, String port, String why) {
        if (writer == null || !(via == Via.PEER ? writer.takesPeer() : writer.takesHandshake())) return;
        JsonLine line = line("refused", origin, via, null);
        writer.add(line.text("reason", reason).text("object", port).text("why", why), true);
    }

    /// Notes a request that begins, if its command is an administrative one.
    public void began(Origin origin, String user, Command command, byte[][] request) {
        if (writer == null || !command.is(Command.Flag.ADMIN) && !command.is(Trait.AUDITED)) return;
        List<byte[]> shown = List.of(Secrets.hidden(request, AbuseKeys::isPlain));
        List<byte[]> arguments = shown.subList(command.name().indexOf('|') < 0 ? 1 : 2, shown.size());
        did(origin, Via.CLIENT, user, command.name(), arguments);
    }

    /// Notes an administrative command whose arguments have no secret.
    public void did(Origin origin, Via via, @Nullable String user, String command, List<byte[]> arguments) {
        if (writer == null) return;
        writer.add(line("command", origin, via, user).text("command", command).texts("arguments", arguments), false);
    }

    private static JsonLine line(String event, Origin origin, Via via, @Nullable String user) {
        return new JsonLine(Instant.now(), event)
                .text("user", user)
                .text("address", origin.address())
                .text("via", via.name().toLowerCase(Locale.ROOT));
    }

    /// Number of lines that were written since the start.
    public long writtenCount() {
        return writer == null ? 0 : writer.writtenCount();
    }

    /// Number of lines that were lost since the start.
    public long droppedCount() {
        return writer == null ? 0 : writer.droppedCount();
    }

    /// An alarm for the operator while the file cannot be written.
    public List<String> alarms() {
        return writer == null ? List.of() : writer.alarms();
    }

    /// Writes the lines that wait, and ends the thread.
    @Override
    public void close() {
        if (writer != null) writer.close();
    }
}
