package io.quorate.server.net;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Secrets;
import io.quorate.server.config.AbuseKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Clients in `MONITOR`, which get a line for each request that clients of this node ask for.
///
/// A request costs one look at [#areThere()] while there are none.
public final class Monitors {
    /// Most bytes of arguments in a line. A request may have 2 GiB, and printing takes time of the shard's thread.
    private static final int LINE_BYTES_MAX = 64 * 1024;

    /// A monitor counts as a replica in Redis, so the error says so.
    private static final Reply NO_KEYS = Reply.error("ERR Replica can't interact with the keyspace");

    /// Replaced, never changed: a monitor that reads too slowly is disconnected while a line is sent to all.
    private List<ClientConnection> monitors = List.of();

    private final Clients clients;

    Monitors(Clients clients) {
        this.clients = clients;
    }

    /// True if there are any, on any shard.
    public boolean areThere() {
        return !clients.node().monitoring.isEmpty();
    }

    /// True if a client monitors.
    public boolean has(ClientConnection client) {
        return monitors.contains(client);
    }

    /// Has a client monitor. The first line follows the reply to the request that runs now.
    public void begin(ClientConnection client) {
        if (has(client)) return;
        client.awaitReply();
        var more = new ArrayList<>(monitors);
        more.add(client);
        monitors = List.copyOf(more);
        if (more.size() == 1) clients.node().monitoring.add(this);
    }

    /// Ends `MONITOR` for a client, if it is in it.
    public void end(ClientConnection client) {
        if (!has(client)) return;
        monitors = monitors.stream().filter(each -> !each.equals(client)).toList();
        if (monitors.isEmpty()) clients.node().monitoring.remove(this);
    }

    /// The refusal of a command about keys, if a monitor sends it; else null.
    @Nullable
    Reply refusal(ClientConnection client, Command command) {
        boolean isAboutKeys = command.mayWrite() || command.is(Command.Flag.READONLY);
        return isAboutKeys && has(client) ? NO_KEYS : null;
    }

    /// Sends a line about a request to all monitors.
    ///
    /// @param origin the client's address, or `lua` for a command of a script
    public void show(int database, String origin, byte[][] arguments) {
        if (!areThere()) return;
        Reply line = new Reply.Simple(line(Instant.now(), database, origin, arguments));
        for (Monitors shard : clients.node().monitoring)
            shard.clients.runFor(clients, () -> shard.monitors.forEach(monitor -> monitor.push(line)));
    }

    // ---- The line ----

    static String line(Instant now, int database, String origin, byte[][] request) {
        var line = new StringBuilder();
        line.append(String.format(Locale.ROOT, "%d.%06d", now.getEpochSecond(), now.getNano() / 1_000));
        line.append(" [").append(database).append(' ').append(origin).append(']');
        byte[][] arguments = Secrets.hidden(request, AbuseKeys::isPlain);
        int left = LINE_BYTES_MAX;
        for (int i = 0; i < arguments.length; i++) {
            if (left <= 0)
                return line.append(" ... (")
                        .append(arguments.length - i)
                        .append(" more arguments)")
                        .toString();
            line.append(' ');
            int shown = Math.min(left, arguments[i].length);
            left -= Math.max(1, shown);
            quote(arguments[i], shown, line);
        }
        return line.toString();
    }

    /// Appends an argument in quotes, with the escapes of Redis.
    private static void quote(byte[] argument, int shown, StringBuilder line) {
        line.append('"');
        for (int i = 0; i < shown; i++) {
            byte each = argument[i];
            switch (each) {
                case '"', '\\' -> line.append('\\').append((char) each);
                case '\n' -> line.append("\\n");
                case '\r' -> line.append("\\r");
                case '\t' -> line.append("\\t");
                case 7 -> line.append("\\a");
                case '\b' -> line.append("\\b");
                default -> {
                    if (each >= ' ' && each <= '~') line.append((char) each);
                    else line.append("\\x").append(HEX.charAt(each >> 4 & 15)).append(HEX.charAt(each & 15));
                }
            }
        }
        line.append('"');
        if (shown < argument.length) {
            line.append("... (").append(argument.length - shown).append(" more bytes)");
        }
    }

    private static final String HEX = "0123456789abcdef";
}
