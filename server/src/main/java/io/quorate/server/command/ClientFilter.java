package io.quorate.server.command;

import io.quorate.core.acl.Accounts;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.server.net.ClientConnection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The filters of `CLIENT KILL`: a client matches if all of them match. Of two with the same name the last one counts,
/// as in Redis.
final class ClientFilter {

    private final Map<String, Predicate<ClientConnection>> filters = new HashMap<>();
    private boolean skipsSelf = true;
    private Optional<Long> wantedId = Optional.empty();

    private ClientFilter() {}

    /// @throws Refusal if the arguments behind `KILL` are not pairs of a filter name and a value
    static ClientFilter parse(Execution execution, Accounts accounts) {
        var filter = new ClientFilter();
        for (int i = 2; i < execution.count(); i += 2) {
            if (i + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
            filter.add(execution, i, accounts);
        }
        return filter;
    }

    private void add(Execution execution, int place, Accounts accounts) {
        String value = Arguments.text(execution, place + 1);
        String name = Arguments.text(execution, place).toUpperCase(Locale.ROOT);
        switch (name) {
            case "ID" -> {
                long id = Arguments.integer(execution, place + 1, "ERR client-id should be greater than 0");
                if (id < 1) throw new Refusal("ERR client-id should be greater than 0");
                filters.put(name, client -> client.id() == id);
                wantedId = Optional.of(id);
            }
            case "ADDR" -> filters.put(name, client -> client.state().address().equals(value));
            case "LADDR" ->
                filters.put(name, client -> client.state().localAddress().equals(value));
            case "TYPE" -> filters.put(name, ClientCommands.ofType(execution, place + 1));
            case "USER" -> {
                if (accounts.find(value).isEmpty()) {
                    throw new Refusal("ERR No such user '" + Errors.quoted(execution.argument(place + 1)) + "'");
                }
                filters.put(name, client -> client.user().name().equals(value));
            }
            case "MAXAGE" -> {
                long seconds = Arguments.integer(execution, place + 1, "ERR maxage is not an integer or out of range");
                if (seconds < 1) throw new Refusal("ERR maxage should be greater than 0");
                filters.put(name, client -> client.state().ageSeconds() >= seconds);
            }
            case "SKIPME" ->
                skipsSelf = switch (value.toLowerCase(Locale.ROOT)) {
                    case "yes" -> true;
                    case "no" -> false;
                    default -> throw new Refusal(Errors.SYNTAX);
                };
            default -> throw new Refusal(Errors.SYNTAX);
        }
    }

    /// The id that a client must have; empty if any may match.
    Optional<Long> id() {
        return wantedId;
    }

    boolean namesUser() {
        return filters.containsKey("USER");
    }

    /// @param self the calling client; null if it belongs to another node
    boolean fits(ClientConnection client, @Nullable ClientConnection self) {
        if (client == self && skipsSelf) return false;
        return filters.values().stream().allMatch(filter -> filter.test(client));
    }
}
