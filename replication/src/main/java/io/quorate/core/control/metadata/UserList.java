package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// The users of a cluster. Their rules are text that the control plane does not read, with hashes for passwords.
///
/// A change names the version that it was computed from, and is refused on any other. So it is made at most once, and
/// never undoes a change that its author has not seen.
///
/// @param isUsed whether the cluster has users, or was founded to have some. If not, each node has its own password
/// @param version number of changes made
/// @param isKnownToAll whether all members were in reach at one of the changes, so that none takes the cluster for one
///     without users when it starts
/// @param wishes those of the newest changes, the newest last
public record UserList(
        boolean isUsed, long version, boolean isKnownToAll, SortedMap<String, Entry> byName, List<Long> wishes)
        implements EditHistory {
    /// A cluster that has never had users.
    public static final UserList NONE = new UserList(false, 0, false, Collections.emptySortedMap(), List.of());

    /// A new cluster that waits for the users of a founder. All its nodes know that from their first metadata.
    static final UserList AWAITED = new UserList(true, 0, true, Collections.emptySortedMap(), List.of());

    /// Each change of the metadata writes all users to the disk of every node: these three limits keep that cheap.
    public static final int COUNT_MAX = 4_096;

    /// Longest name and rules of one user, together.
    public static final int USER_CHARS_MAX = 64 * 1024;

    /// Longest names and rules of all users, together.
    public static final int CHARS_MAX = 1 << 20;

    /// A node that has missed more changes than this cannot tell whether its own was among them.
    private static final int WISHES_MAX = 64;

    /// A user.
    ///
    /// @param since version that created the user: a user that is removed and created again is another one
    public record Entry(String rules, long since) {
        @Override
        public String toString() {
            return "since " + since; // without the hashes
        }
    }

    public UserList {
        byName = Sorted.copyOf(byName);
        wishes = List.copyOf(wishes);
    }

    /// The rules of each user.
    public SortedMap<String, String> rules() {
        SortedMap<String, String> rules = new TreeMap<>();
        byName.forEach((name, entry) -> rules.put(name, entry.rules()));
        return rules;
    }

    @Override
    public OptionalLong wishAfter(long replaced) {
        long index = wishes.size() - (version - replaced);
        return 0 <= index && index < wishes.size() ? OptionalLong.of(wishes.get((int) index)) : OptionalLong.empty();
    }

    /// The limit that users exceed, in words; empty if they fit.
    public static Optional<String> excess(Map<String, String> rulesByName) {
        if (rulesByName.size() > COUNT_MAX) {
            return Optional.of(rulesByName.size() + " users (must be at most " + COUNT_MAX + ")");
        }
        long total = 0;
        for (Map.Entry<String, String> user : rulesByName.entrySet()) {
            long chars = (long) user.getKey().length() + user.getValue().length();
            if (chars > USER_CHARS_MAX) {
                return Optional.of(
                        "a user with " + chars + " bytes of name and rules (must be at most " + USER_CHARS_MAX + ")");
            }
            total += chars;
        }
        if (total <= CHARS_MAX) return Optional.empty();
        return Optional.of("users with " + total + " bytes of names and rules (must be at most " + CHARS_MAX + ")");
    }

    UserList changed(Change.UsersChanged change) {
        unless(change.version() == version, "the users are at version " + version + ", not " + change.version());
        SortedMap<String, Entry> users = new TreeMap<>(byName);
        for (String name : change.removed()) users.remove(name);
        change.written()
                .forEach((name, rules) -> users.merge(
                        name, new Entry(rules, version + 1), (former, _) -> new Entry(rules, former.since())));
        List<Long> newest = new ArrayList<>(wishes);
        newest.add(change.wish());
        if (newest.size() > WISHES_MAX) newest.removeFirst();
        var changed = new UserList(true, version + 1, isKnownToAll || change.areAllInReach(), users, newest);
        Optional<String> excess = excess(changed.rules());
        unless(excess.isEmpty(), excess.orElse(""));
        return changed;
    }

    /// Only for users that are used.
    void encode(ByteSink sink) {
        sink.putVarint(version);
        sink.putByte(isKnownToAll ? 1 : 0);
        Fields.put(sink, byName, Fields::putText, (user, to) -> {
            to.putText(user.rules());
            to.putVarint(user.since());
        });
        Fields.put(sink, wishes, (wish, to) -> to.putLong(wish));
    }

    static UserList decode(ByteSource source) {
        long version = source.getVarint();
        boolean isKnownToAll = Fields.flag(source);
        SortedMap<String, Entry> users =
                Fields.map(source, 3, ByteSource::getText, from -> new Entry(from.getText(), from.getVarint()));
        return new UserList(true, version, isKnownToAll, users, Fields.list(source, Long.BYTES, ByteSource::getLong));
    }
}
