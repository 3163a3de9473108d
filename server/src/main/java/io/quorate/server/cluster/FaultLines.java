package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.identity.NodeId;
import io.quorate.server.peer.FaultyPeers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The faults that a node of a test cluster simulates, one in each line; nodes are given by name.
///
/// ```
/// cut-to NODE           lose all messages to the node
/// cut-from NODE         lose all messages from the node
/// delay NODE MILLIS     delay messages to the node
/// lose NODE SHARE       lose this share, 0 to 1, of the messages to the node
/// clock MILLIS          set the node's own clock so far ahead; behind if negative
/// ```
///
/// @param faults those between nodes, in the order of the lines
/// @param clockMillis how far the node's own clock is ahead
public record FaultLines(List<Consumer<FaultyPeers>> faults, long clockMillis) {
    private static final String CLOCK = "clock ";
    private static final double CLOCK_MILLIS_MAX = 366 * 24 * 3_600_000.0;

    /// @throws IllegalArgumentException with the line that is not a fault
    public static FaultLines read(String text, Members members) {
        List<Consumer<FaultyPeers>> faults = new ArrayList<>();
        long clockMillis = 0;
        for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
            if (line.startsWith(CLOCK)) clockMillis = clock(line);
            else faults.add(fault(line, members));
        }
        return new FaultLines(faults, clockMillis);
    }

    private static long clock(String line) {
        double millis = amount(line.substring(CLOCK.length()), line);
        if (Math.abs(millis) <= CLOCK_MILLIS_MAX) return (long) millis;
        throw new IllegalArgumentException("'" + line + "' is more than a year");
    }

    private static Consumer<FaultyPeers> fault(String line, Members members) {
        String[] words = line.strip().split(" +", -1);
        if (words.length < 2) throw unknown(line);
        NodeId node = node(words[1], members);
        if (words.length == 2) {
            return switch (words[0]) {
                case "cut-to" -> faults -> faults.cutTo(node);
                case "cut-from" -> faults -> faults.cutFrom(node);
                default -> throw unknown(line);
            };
        }
        if (words.length > 3) throw unknown(line);
        double amount = amount(words[2], line);
        return switch (words[0]) {
            case "delay" -> faults -> faults.delay(node, Duration.ofMillis((long) amount));
            case "lose" -> faults -> faults.lose(node, amount);
            default -> throw unknown(line);
        };
    }

    private static NodeId node(String name, Members members) {
        return members.byId().values().stream()
                .filter(member -> !member.is(Member.State.REMOVED)
                        && member.description().name().equals(name))
                .map(Member::id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + name + " in this cluster"));
    }

    private static double amount(String text, String line) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException wrong) {
            throw unknown(line);
        }
    }

    private static IllegalArgumentException unknown(String line) {
        return new IllegalArgumentException("'" + line
                + "' is not a fault (must be cut-to NODE, cut-from NODE, delay NODE MILLIS, lose NODE SHARE or"
                + " clock MILLIS)");
    }

    /// Replaces all faults by these.
    ///
    /// @throws IllegalArgumentException if an amount is out of bounds; the faults before it are then set
    public void set(FaultyPeers on) {
        on.heal();
        faults.forEach(fault -> fault.accept(on));
    }
}
