package io.quorate.server.peer;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The addresses of one host name, which attempts to connect take in turn. The name is resolved anew for each attempt.
final class HostAddresses {
    /// The addresses that have failed in this round.
    private final Set<InetAddress> failed = new HashSet<>();
    /// The addresses at which nothing listened when they were last tried.
    private final Set<InetAddress> refused = new HashSet<>();

    private List<InetAddress> known = List.of();
    private @Nullable InetAddress current;

    /// The address for an attempt: the first that has not failed. When all have, another round begins.
    ///
    /// @param resolved not empty
    InetAddress choose(List<InetAddress> resolved) {
        known = resolved;
        failed.retainAll(resolved);
        refused.retainAll(resolved);
        if (!hasUntried()) failed.clear();
        InetAddress chosen = resolved.stream()
                .filter(each -> !failed.contains(each))
                .findFirst()
                .orElseThrow();
        refused.remove(chosen);
        current = chosen;
        return chosen;
    }

    /// The last attempt has failed.
    ///
    /// @param isRefused whether nothing listens at its address
    void failed(boolean isRefused) {
        if (current == null) return;
        failed.add(current);
        if (isRefused) refused.add(current);
        current = null;
    }

    /// True if this round has an address left.
    boolean hasUntried() {
        return !failed.containsAll(known);
    }

    /// True if nothing listens at any address, so that the node's process has ended.
    boolean areAllRefused() {
        return refused.containsAll(known);
    }
}
