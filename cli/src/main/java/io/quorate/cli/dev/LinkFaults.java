package io.quorate.cli.dev;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The faults of a cluster, from the user's commands. Any thread may call.
///
/// Each link, from one node to another, can be cut, slow and lossy at the same time, and each node's clock wrong.
final class LinkFaults {
    private static final Pattern TIME = Pattern.compile("(\\d{1,6})(ms|s)");
    private static final Pattern CLOCK = Pattern.compile("(\\d{1,6})(ms|s|m|h)");
    private static final long CLOCK_MILLIS_MAX = 24 * 3_600_000L;
    private static final Pattern SHARE = Pattern.compile("(\\d{1,3})%");
    private static final int MILLIS_MAX = 60_000;
    private static final int PERCENT_MAX = 100;

    /// A set of links: between a node and all others in both directions, or from one node to another.
    private record Links(String node, String to) {
        private static final String ALL = "";

        boolean contain(String from, String other) {
            return to.equals(ALL) ? node.equals(from) || node.equals(other) : node.equals(from) && to.equals(other);
        }

        @Override
        public String toString() {
            return to.equals(ALL) ? "between " + node + " and the others" : "from " + node + " to " + to;
        }
    }

    private final List<String> nodes;
    /// The sides of the partition; empty without one. A node on no side reaches all others.
    private List<List<String>> sides = List.of();

    private final Map<Links, Integer> delayMillis = new LinkedHashMap<>();
    private final Map<Links, Integer> lostPercent = new LinkedHashMap<>();
    /// How far the clock of a node is ahead, milliseconds.
    private final Map<String, Long> clocks = new LinkedHashMap<>();

    private final UnaryOperator<String> regionOf;

    /// The round trip between regions. It is no fault, and so does not heal.
    private int distanceMillis;

    /// @param regionOf gives the region of a node
    LinkFaults(Collection<String> nodes, UnaryOperator<String> regionOf) {
        this.nodes = List.copyOf(nodes);
        this.regionOf = regionOf;
    }

    synchronized void distance(int millis) {
        distanceMillis = millis;
    }

    // ---- What is asked for ----

    /// @param words the nodes of each side, with `/` between the sides; a single side is against all other nodes
    /// @return the new state
    synchronized String partition(List<String> words) throws DevException {
        List<List<String>> wanted = new ArrayList<>();
        for (String side : String.join(" ", words).split("/", -1)) {
            List<String> names = List.of(side.strip().split("[ ,]+"));
            if (names.contains(""))
                throw new DevException("a side of the partition is empty (must be such as n1 / n2 n3)");
            wanted.add(names);
        }
        Set<String> named = new HashSet<>();
        for (List<String> side : wanted) {
            for (String name : side) {
                if (!named.add(known(name))) throw new DevException(name + " is named twice");
            }
        }
        if (wanted.size() == 1) {
            List<String> rest =
                    nodes.stream().filter(node -> !named.contains(node)).toList();
            if (rest.isEmpty()) throw new DevException("no node is left on the other side");
            wanted.add(rest);
        }
        sides = List.copyOf(wanted);
        return partitionText();
    }

    /// @param words a node, or two nodes with `to` between them; then a time
    /// @return the new state
    synchronized String slow(List<String> words) throws DevException {
        Links links = links(words, "50ms");
        Matcher time = TIME.matcher(words.getLast());
        if (!time.matches()) throw new DevException(words.getLast() + " is not a time (must be such as 50ms or 2s)");
        long millis = Long.parseLong(time.group(1)) * (time.group(2).equals("s") ? 1_000 : 1);
        if (millis > MILLIS_MAX) throw new DevException(words.getLast() + " is too long (at most 60s)");
        delayMillis.remove(links);
        if (millis > 0) delayMillis.put(links, (int) millis);
        return slowText(links, (int) millis);
    }

    /// @param words a node, or two nodes with `to` between them; then a share
    /// @return the new state
    synchronized String drop(List<String> words) throws DevException {
        Links links = links(words, "20%");
        Matcher share = SHARE.matcher(words.getLast());
        if (!share.matches() || Integer.parseInt(share.group(1)) > PERCENT_MAX) {
            throw new DevException(words.getLast() + " is not a share (must be 0% to 100%)");
        }
        int percent = Integer.parseInt(share.group(1));
        lostPercent.remove(links);
        if (percent > 0) lostPercent.put(links, percent);
        return dropText(links, percent);
    }

    /// @param words a node and a time, then `behind` unless the clock is ahead
    /// @return the new state
    synchronized String clock(List<String> words) throws DevException {
        boolean isBehind = words.size() == 3 && words.get(2).equals("behind");
        boolean isAhead = words.size() == 2 || words.size() == 3 && words.get(2).equals("ahead");
        if (!isBehind && !isAhead)
            throw new DevException("a node and a time are needed, such as n1 10m or n1 10m behind");
        Matcher time = CLOCK.matcher(words.get(1));
        if (!time.matches()) throw new DevException(words.get(1) + " is not a time (must be such as 30s or 10m)");
        long millis = Long.parseLong(time.group(1))
                * switch (time.group(2)) {
                    case "h" -> 3_600_000L;
                    case "m" -> 60_000L;
                    case "s" -> 1_000L;
                    default -> 1L;
                };
        if (millis > CLOCK_MILLIS_MAX) throw new DevException(words.get(1) + " is too long (at most 24h)");
        String node = known(words.getFirst());
        clocks.remove(node);
        if (millis == 0) return "clock: " + node + " is right again";
        clocks.put(node, isBehind ? -millis : millis);
        return clockText(node, isBehind ? -millis : millis);
    }

    /// Moves a node to the side that is cut off, or back. That side is the first of a partition.
    ///
    /// @return the new state
    synchronized String setApart(String node, boolean isApart) throws DevException {
        List<String> apart = new ArrayList<>(sides.isEmpty() ? List.of() : sides.getFirst());
        apart.remove(node);
        if (isApart) apart.add(node);
        if (!apart.isEmpty()) return partition(apart);
        sides = List.of();
        return "partition: none";
    }

    /// @return the new state
    synchronized String heal() {
        clocks.clear();
        sides = List.of();
        delayMillis.clear();
        lostPercent.clear();
        return "all nodes reach each other";
    }

    private Links links(List<String> words, String amount) throws DevException {
        if (words.size() == 2) return new Links(known(words.getFirst()), Links.ALL);
        if (words.size() != 4 || !words.get(1).equals("to")) {
            throw new DevException("a node and an amount are needed, such as n1 " + amount + " or n1 to n2 " + amount);
        }
        var links = new Links(known(words.getFirst()), known(words.get(2)));
        if (links.node().equals(links.to())) throw new DevException("a node has no link to itself");
        return links;
    }

    private String known(String name) throws DevException {
        if (nodes.contains(name)) return name;
        throw new DevException("no node " + name + " (there are " + String.join(", ", nodes) + ")");
    }

    // ---- What is so ----

    synchronized boolean isApart(String node) {
        return !sides.isEmpty() && sides.getFirst().contains(node);
    }

    synchronized boolean isSlow(String node) {
        return delayMillis.containsKey(new Links(node, Links.ALL));
    }

    /// The number of other nodes that a node reaches, of some.
    synchronized long reachCount(String node, List<String> others) {
        return others.stream()
                .filter(other -> !isCut(node, other) && !isCut(other, node))
                .count();
    }

    /// True if the nodes need to be told nothing.
    synchronized boolean isHealed() {
        return distanceMillis == 0
                && sides.isEmpty()
                && delayMillis.isEmpty()
                && lostPercent.isEmpty()
                && clocks.isEmpty();
    }

    /// The faults of a node's links, as lines for its `/faults`. A cut link is reported to both ends, so that it
    /// stays cut when one of them is restarted.
    synchronized String linesOf(String node) {
        var lines = new StringBuilder();
        for (String other : nodes) {
            if (other.equals(node)) continue;
            if (isCut(node, other)) lines.append("cut-to " + other + "\n");
            if (isCut(other, node)) lines.append("cut-from " + other + "\n");
            // An odd millisecond goes to one of the two directions.
            int oneWay = regionOf.apply(node).equals(regionOf.apply(other))
                    ? 0
                    : (distanceMillis + (node.compareTo(other) < 0 ? 1 : 0)) / 2;
            int delay = Math.min(MILLIS_MAX, oneWay + most(delayMillis, node, other));
            if (delay > 0) lines.append("delay " + other + " " + delay + "\n");
            int percent = most(lostPercent, node, other);
            if (percent > 0) lines.append("lose " + other + " " + percent / (double) PERCENT_MAX + "\n");
        }
        if (clocks.containsKey(node)) lines.append("clock " + clocks.get(node) + "\n");
        return lines.toString();
    }

    private boolean isCut(String from, String to) {
        return most(lostPercent, from, to) == PERCENT_MAX
                || sides.stream().anyMatch(side -> side.contains(from) && !side.contains(to))
                        && sides.stream().anyMatch(side -> side.contains(to) && !side.contains(from));
    }

    private static int most(Map<Links, Integer> amounts, String from, String to) {
        return amounts.entrySet().stream()
                .filter(each -> each.getKey().contain(from, to))
                .mapToInt(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    /// A line for each fault; empty without faults.
    @Override
    public synchronized String toString() {
        List<String> lines = new ArrayList<>();
        if (distanceMillis > 0) lines.add("distance: a round trip between regions takes " + distanceMillis + " ms");
        if (!sides.isEmpty()) lines.add(partitionText());
        delayMillis.forEach((links, millis) -> lines.add(slowText(links, millis)));
        lostPercent.forEach((links, percent) -> lines.add(dropText(links, percent)));
        clocks.forEach((node, millis) -> lines.add(clockText(node, millis)));
        return String.join("\n", lines);
    }

    private String partitionText() {
        String all = sides.stream().map(side -> String.join(" ", side)).collect(Collectors.joining(" / "));
        List<String> between = nodes.stream()
                .filter(node -> sides.stream().noneMatch(side -> side.contains(node)))
                .toList();
        String reachAll = between.isEmpty()
                ? ""
                : "; " + String.join(" ", between) + (between.size() == 1 ? " reaches" : " reach") + " all";
        return "partition: " + all + reachAll;
    }

    private static String clockText(String node, long aheadMillis) {
        long millis = Math.abs(aheadMillis);
        String time = millis % 60_000 == 0 ? millis / 60_000 + " min" : millis / 1_000.0 + " s";
        return "clock: " + node + " is " + time + (aheadMillis > 0 ? " ahead" : " behind");
    }

    private static String slowText(Links links, int millis) {
        return "slow: " + links + " " + (millis == 0 ? "no more" : "everything takes " + millis + " ms more");
    }

    private static String dropText(Links links, int percent) {
        return "drop: " + links + " " + (percent == 0 ? "nothing is lost any more" : percent + "% is lost");
    }
}
