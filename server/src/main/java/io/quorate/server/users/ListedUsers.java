package io.quorate.server.users;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.UserList;
import io.quorate.core.identity.FeatureLevel;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// The rules and the [ids][Account#id] of the users in a cluster's metadata.
///
/// A user's id follows from the cluster and from the version that has created the user. A user that a founder has
/// brought along with its data keeps its former id, as a first word of its rules: `id=4711 on ~* +@all`.
public final class ListedUsers {
    private static final String ID = "id=";

    private ListedUsers() {}

    /// The users of a cluster that has some.
    public static Accounts of(Metadata metadata) {
        return read(StoredUsers.of(Accounts.OPEN), metadata.users(), metadata.clusterId())
                .accounts();
    }

    /// @param former users whose accounts are used again where nothing has changed
    static StoredUsers read(StoredUsers former, UserList list, long clusterId) {
        SortedMap<String, String> rules = list.rules();
        rules.replaceAll((_, text) -> text.substring(idWord(text).length()));
        return former.changedTo(rules).withIds(name -> {
            UserList.Entry entry = Objects.requireNonNullElse(list.byName().get(name), new UserList.Entry("", 0));
            String word = idWord(entry.rules());
            return word.isEmpty()
                    ? (clusterId + entry.since()) | Long.MIN_VALUE
                    : Long.parseLong(word.substring(ID.length()).strip());
        });
    }

    /// The text of users after a change of a list.
    static SortedMap<String, String> changed(UserList list, StoredUsers next) {
        SortedMap<String, String> rules = new TreeMap<>(next.rulesByName());
        list.byName().forEach((name, entry) -> rules.computeIfPresent(name, (_, text) -> idWord(entry.rules()) + text));
        return rules;
    }

    /// The text of a cluster's first users. They get new ids if an older release could not read theirs, or if there is
    /// no room.
    static SortedMap<String, String> first(Accounts accounts, int level) {
        SortedMap<String, String> plain = StoredUsers.of(accounts).rulesByName();
        SortedMap<String, String> rules = new TreeMap<>(plain);
        for (Account account : accounts.all()) {
            if (account.id() != 0) rules.computeIfPresent(account.name(), (_, text) -> ID + account.id() + " " + text);
        }
        return level >= FeatureLevel.USER_IDS && UserList.excess(rules).isEmpty() ? rules : plain;
    }

    /// The first word of rules with its space, if it is an id; else empty.
    private static String idWord(String rules) {
        return rules.startsWith(ID) ? rules.substring(0, rules.indexOf(' ') + 1) : "";
    }
}
