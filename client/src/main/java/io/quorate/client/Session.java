package io.quorate.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// All that a client has written and seen, as session tokens. A node keeps the session of one connection, and this
/// class carries it to the others. Thread-safe.
///
/// Holds: the tokens together cover every reply that a caller has got.
final class Session {
    /// The newest token of each connection, until another connection has taken it over.
    private final Map<Connection, String> tokens = new LinkedHashMap<>();

    /// The error for tokens that were dropped, until a causal read has reported it.
    private @Nullable String loss;

    /// Makes a connection carry this session, and gives it the tokens of all others. Costs a round trip if there are
    /// any.
    ///
    /// @throws QuorateException if the node does not answer, or has lost a part of the session
    void bringTo(Connection connection, Duration patience) {
        if (!connection.knows("session", patience)) return;
        connection.carry(this);
        Map<Connection, String> others = othersThan(connection);
        if (others.isEmpty()) return;
        Reply merged = connection.merge(List.copyOf(others.values()), patience);
        if (merged.error().isEmpty()) {
            onMerged(connection, others);
            return;
        }
        // The data were replaced. A client that never reads causally goes on as if it had no session.
        List<String> tables =
                connection.ask(Request.of("TABLE", "LIST"), patience).texts();
        boolean hasCausalTable = tables.stream().anyMatch(line -> line.contains(" read=causal"));
        synchronized (this) {
            others.forEach(tokens::remove);
            if (hasCausalTable) throw new QuorateException(merged.toString(), false);
            loss = merged.toString();
        }
    }

    /// @throws QuorateException once for each loss, if a request asks for the level `causal`
    synchronized void admit(List<Request> requests) {
        String error = loss;
        if (error == null || requests.stream().noneMatch(Request::isCausal)) return;
        loss = null;
        throw new QuorateException(error, false);
    }

    /// Takes the answer to `SESSION`. The answers of one connection must come in their order.
    synchronized void onToken(Connection connection, String token) {
        tokens.put(connection, token);
    }

    /// One token for the whole session; empty before the first reply.
    synchronized Optional<String> token() {
        return tokens.isEmpty() ? Optional.empty() : Optional.of(String.join(".", tokens.values()));
    }

    private synchronized Map<Connection, String> othersThan(Connection connection) {
        if (tokens.size() == 1 && tokens.containsKey(connection)) return Map.of();
        Map<Connection, String> others = new LinkedHashMap<>(tokens);
        others.remove(connection);
        return others;
    }

    /// Forgets tokens that a connection has taken over, unless their connections have newer ones by now.
    private synchronized void onMerged(Connection connection, Map<Connection, String> taken) {
        // Two connections may take each other's tokens at the same time. One token has to stay.
        if (tokens.containsKey(connection)) taken.forEach(tokens::remove);
    }
}
