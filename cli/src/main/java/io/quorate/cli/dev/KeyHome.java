package io.quorate.cli.dev;

import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.slots.TableMap;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The answer of `dev where`. It finds a key's partition as the nodes do: by table, range and gathered prefix, too.
final class KeyHome {
    private KeyHome() {}

    /// @throws DevException if the key's table is being created or dropped
    static String describe(Metadata metadata, String key) throws DevException {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        var map = new TableMap(() -> metadata);
        int partition;
        try {
            partition = map.partitionOf(bytes);
        } catch (Refusal closed) {
            throw new DevException(String.valueOf(closed.getMessage()));
        }
        PartitionId id = PartitionId.of(partition);
        String place = map.isCommon(partition)
                ? "the common partition of gathered keys"
                : id.isRanged() ? "the range " + id : "slot " + HashSlot.of(bytes);
        String leader = map.leaderOf(partition).map(metadata.members()::nameOf).orElse("nobody");
        List<String> others = map.replicasOf(partition).stream()
                .map(metadata.members()::nameOf)
                .filter(name -> !name.equals(leader))
                .sorted()
                .toList();
        String names = String.join(", ", others);
        if (id.isLeaderless()) return key + " lies in " + place + ", without a leader, on " + names;
        String follow = others.isEmpty() ? "" : "; " + names + (others.size() == 1 ? " follows" : " follow");
        return key + " lies in " + place + ", which " + leader + " leads" + follow;
    }
}
