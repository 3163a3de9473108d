package io.quorate.server.command;

import io.quorate.core.command.Command;
import io.quorate.core.identity.User;
import io.quorate.core.publish.Kind;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.tracking.Tracker;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.net.ClientState;

/// A client's line in `CLIENT LIST`: the fields of Redis 7.4 in their order, 0 for features that Quorate does not
/// have.
final class ClientLine {
    private ClientLine() {}

    static String of(ClientConnection client) {
        ClientState state = client.state();
        Command last = state.lastCommand();
        long total = client.requestBytes() + client.replyBytes();
        return "id=" + client.id()
                + " addr=" + state.address()
                + " laddr=" + state.localAddress()
                + " fd=-1 name=" + state.name()
                + " age=" + state.ageSeconds()
                + " idle=" + state.idleSeconds()
                + " flags=" + flags(client)
                + " db=" + client.connection().database()
                + " sub=" + client.subscriber().count(Kind.CHANNEL)
                + " psub=" + client.subscriber().count(Kind.PATTERN)
                + " ssub=" + client.subscriber().count(Kind.SHARD_CHANNEL)
                + " multi=" + MultiState.of(client.connection()).queuedCount()
                + " watch=" + MultiState.of(client.connection()).watchedCount()
                + " qbuf=" + client.requestBytes()
                + " qbuf-free=0 argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl=0 oll=0 omem=" + client.replyBytes()
                + " tot-mem=" + total
                + " events=r cmd=" + (last == null ? "NULL" : last.name())
                + " user=" + (client.isAuthenticated() ? client.user() : User.DEFAULT).name()
                + " redir=" + redirection(client) + " resp=" + client.protocol()
                + " lib-name=" + state.libraryName()
                + " lib-ver=" + state.libraryVersion();
    }

    private static long redirection(ClientConnection client) {
        Tracker.Mode mode = client.nearCache().tracker().mode();
        return mode == null ? -1 : mode.redirection();
    }

    private static String flags(ClientConnection client) {
        var flags = new StringBuilder();
        if (client.isMonitor()) flags.append('O');
        if (client.subscriber().isSubscribed()) flags.append('P');
        if (MultiState.isOpen(client.connection())) flags.append('x');
        if (client.connection().awaitsWrites()) flags.append('b');
        Tracker.Mode mode = client.nearCache().tracker().mode();
        if (mode != null) flags.append('t');
        if (client.nearCache().isRedirectionBroken()) flags.append('R');
        if (mode != null && mode.isBroadcast()) flags.append('B');
        if (client.isClosing()) flags.append('c');
        if (client.state().isKeptFromEviction()) flags.append('e');
        if (client.state().isNotTouching()) flags.append('T');
        return flags.isEmpty() ? "N" : flags.toString();
    }
}
