package io.quorate.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// A command or a transaction, on its way to an [Outcome].
///
/// @param requests as they are sent: a transaction's begin with `MULTI` and end with `EXEC`
record Write(List<Request> requests) {
    /// Commands that change their connection. Threads share it, and a failover replaces it.
    private static final Set<String> OF_CONNECTIONS = Set.of(
            "MULTI",
            "EXEC",
            "DISCARD",
            "WATCH",
            "SELECT",
            "AUTH",
            "HELLO",
            "RESET",
            "QUIT",
            "CONSISTENCY",
            "READONLY",
            "SUBSCRIBE",
            "PSUBSCRIBE",
            "SSUBSCRIBE",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE",
            "SUNSUBSCRIBE",
            "MONITOR");

    static Write of(Request request) {
        return new Write(List.of(checked(request)));
    }

    static Write transaction(List<Request> commands) {
        List<Request> requests = new ArrayList<>(commands.size() + 2);
        requests.add(Request.of("MULTI"));
        for (Request command : commands) requests.add(checked(command));
        requests.add(Request.of("EXEC"));
        return new Write(requests);
    }

    /// @throws IllegalArgumentException if the command would change its connection
    static Request checked(Request request) {
        String command = request.command();
        if (OF_CONNECTIONS.contains(command)
                || command.equals("CLIENT") && request.subcommand().equals("REPLY")) {
            throw new IllegalArgumentException(command + " changes its connection, which this client shares and"
                    + " replaces: use transaction(), Request.at() or a connection of Lettuce");
        }
        return request;
    }

    /// Waits for the outcome.
    ///
    /// @param sent one reply for each of [#requests]
    Outcome await(Connection connection, List<CompletableFuture<Reply>> sent) {
        try {
            if (requests.size() == 1) return Outcomes.of(requests.get(0), connection.await(sent.get(0)));
            return Outcomes.ofTransaction(sent.stream().map(connection::await).toList());
        } catch (QuorateException unanswered) {
            return new Outcome.Uncertain(String.valueOf(unanswered.getMessage()));
        }
    }

    /// The outcome of a write for which there was no connection.
    static Outcome unsent(QuorateException failure) {
        return new Outcome.NotApplied(String.valueOf(failure.getMessage()), failure.isTransient());
    }

    /// True if the outcome says that another node may serve better.
    static boolean blamesNode(Outcome outcome) {
        return outcome instanceof Outcome.NotApplied refused && refused.isTransient();
    }
}
