package io.quorate.core.table;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// A table's options about regions.
///
/// @param leader the region whose replicas lead while they can; empty for any
/// @param followers regions with a copy that does not vote, unless they have a voter
public record Regions(String leader, Survive survive, List<String> followers) implements Comparable<Regions> {
    /// A rebuild makes replicas of all surviving copies, which must fit into one replica set.
    public static final int FOLLOWERS_MAX = 5;

    /// The fewest voters of which one may be lost.
    static final int VOTERS_MIN = 3;

    /// The values of options that name no region.
    static final String ANY = "any";
    static final String NO_FOLLOWERS = "none";

    /// The replicas are spread over all regions, and any of them may lead.
    public static final Regions NONE = new Regions("", Survive.ANY, List.of());

    /// The loss that the voters are placed for. The names of the values are part of the encoding.
    public enum Survive {
        /// All n voters are spread over the regions as far as possible.
        ANY,

        /// All voters lie in the leader's region.
        ZONE,

        /// No region has so many voters that the others are no majority.
        REGION
    }

    public Regions {
        followers = List.copyOf(new TreeSet<>(followers));
        if (!leader.isEmpty()) checkName("leader-region", leader);
        for (String region : followers) checkName("follower-regions", region);
        if (followers.size() > FOLLOWERS_MAX) {
            throw new IllegalArgumentException(
                    "follower-regions: " + followers.size() + " regions (must be at most " + FOLLOWERS_MAX + ")");
        }
        if (survive == Survive.ZONE && leader.isEmpty()) {
            throw new IllegalArgumentException(
                    "survive=zone keeps all voters in one region: name it with leader-region");
        }
    }

    /// @throws IllegalArgumentException if a text is no name for a region
    public static void checkName(String option, String name) {
        if (name.matches("[A-Za-z0-9._-]{1,64}") && !name.equalsIgnoreCase(ANY) && !name.equalsIgnoreCase(NO_FOLLOWERS))
            return;
        throw new IllegalArgumentException(
                option + ": '" + name + "' (must be 1 to 64 letters, digits, '.', '_' or '-', and neither " + ANY
                        + " nor " + NO_FOLLOWERS + ")");
    }

    /// The options that are set, as users write them.
    public List<String> words() {
        List<String> words = new ArrayList<>();
        if (!leader.isEmpty()) words.add("leader-region=" + leader);
        if (survive != Survive.ANY) words.add("survive=" + TableOptions.word(survive));
        if (!followers.isEmpty()) words.add("follower-regions=" + String.join(",", followers));
        return words;
    }

    /// As in `eu|ZONE|ap,us`.
    String encoded() {
        return leader + "|" + survive.name() + "|" + String.join(",", followers);
    }

    /// @throws IllegalArgumentException if the text is not one of [#encoded]
    static Regions decode(String text) {
        String[] words = text.split("\\|", -1);
        if (words.length != 3) throw new IllegalArgumentException("regions " + text);
        return new Regions(
                words[0], Survive.valueOf(words[1]), words[2].isEmpty() ? List.of() : List.of(words[2].split(",", -1)));
    }

    @Override
    public int compareTo(Regions other) {
        return equals(other) ? 0 : encoded().compareTo(other.encoded());
    }
}
