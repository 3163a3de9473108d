package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds unfinished moves of slots in a Redis Cluster. Their keys lie at nodes that `CLUSTER SLOTS` does not name.
final class SlotMoves {
    private static final String WAY_OUT = ": let the move end, or end it with redis-cli --cluster fix";

    /// A line of `CLUSTER NODES`.
    private record Node(String address, Set<String> flags, List<String> slots) {
        private static final int FIRST_SLOT = 8;

        static Node of(String line) {
            List<String> words = List.of(line.strip().split(" ", -1));
            return new Node(
                    words.get(1).split("@", 2)[0],
                    Set.of(words.get(2).split(",", -1)),
                    words.subList(FIRST_SLOT, words.size()));
        }

        /// @param asked the node that has written the line
        Server server(Server asked) {
            if (flags.contains("myself")) return asked;
            int colon = address.lastIndexOf(':');
            return asked.at(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        }
    }

    private SlotMoves() {}

    /// Asks each master, because a node shows only its own open slots.
    ///
    /// @param owners the masters with slots, at the addresses that clients use
    /// @return an unfinished move in words, with the way out
    static Optional<String> anyIn(List<Master> owners) throws IOException {
        Server any = owners.getFirst().server();
        List<Node> nodes;
        try (RespClient client = any.probe()) {
            nodes = nodes(any, client);
        }
        for (Master owner : owners) {
            Optional<String> move = at(owner.server());
            if (move.isPresent()) return move;
        }
        for (Node node : nodes) {
            boolean isGone = node.flags().contains("fail") || node.flags().contains("noaddr");
            if (isGone || !node.flags().contains("master") || !node.slots().isEmpty()) continue;
            Optional<String> stray = strayAt(node.server(any));
            if (stray.isPresent()) return stray;
        }
        return Optional.empty();
    }

    /// A slot that moves from one node or to it, in words, with the way out.
    static Optional<String> at(Server node) throws IOException {
        try (RespClient client = node.probe()) {
            return nodes(node, client).stream()
                    .flatMap(each -> each.slots().stream())
                    .filter(slots -> slots.startsWith("["))
                    .findFirst()
                    .map(open -> "slot " + open.substring(1, open.indexOf('-')) + " is open at " + node + WAY_OUT);
        }
    }

    private static Optional<String> strayAt(Server withoutSlots) throws IOException {
        try (RespClient client = withoutSlots.probe()) {
            if (Databases.of(client.text("INFO"), Databases.Choice.of("all"))
                    .keyCounts()
                    .isEmpty()) return Optional.empty();
            String which = client.ask("RANDOMKEY") instanceof String key
                            && client.ask("CLUSTER", "KEYSLOT", key) instanceof Long slot
                    ? "slot " + slot
                    : "a slot";
            return Optional.of(withoutSlots + " has keys of " + which + " of another master" + WAY_OUT);
        }
    }

    private static List<Node> nodes(Server server, RespClient client) throws IOException {
        Object reply = client.ask("CLUSTER", "NODES");
        if (reply instanceof RespClient.Refused(String why))
            throw new MigrationException(server + " must allow CLUSTER NODES, which shows moving slots: " + why);
        return String.valueOf(reply).lines().map(Node::of).toList();
    }
}
