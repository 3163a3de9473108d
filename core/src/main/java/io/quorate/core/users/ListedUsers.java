package io.quorate.core.users;

import io.quorate.core.acl.Account;
import io.quorate.core.control.metadata.UserList;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/// The rules and the [ids][Account#id] of the users in a cluster's metadata.
///
/// An id is the first word of a user's rules: `id=4711 on ~* +@all`. A user without that word, as an older release
/// has stored it, has an id below 0 that follows from the version that has created the user.
final class ListedUsers {
    private static final String ID = "id=";

    private ListedUsers() {}

    /// @param former users whose accounts are used again where nothing has changed
    static StoredUsers read(StoredUsers former, UserList list, Consumer<UserEvent> events) {
        SortedMap<String, String> rules = list.rules();
        rules.replaceAll((_, text) -> text.substring(idWord(text).length()));
        return former.changedTo(rules, events).withIds(name -> {
            UserList.Entry entry = Objects.requireNonNull(list.byName().get(name));
            String word = idWord(entry.rules());
            return word.isEmpty()
                    ? -entry.since()
                    : Long.parseLong(word.substring(ID.length()).strip());
        });
    }

    /// The text of all users after a change of a list.
    ///
    /// @param newId the id of a user that the list lacks; 0 for none. Not written if there is no room for it
    static SortedMap<String, String> changed(UserList list, StoredUsers next, ToLongFunction<Account> newId) {
        SortedMap<String, String> rules = new TreeMap<>(next.rulesByName());
        list.byName().forEach((name, entry) -> rules.computeIfPresent(name, (_, text) -> idWord(entry.rules()) + text));
        SortedMap<String, String> withIds = new TreeMap<>(rules);
        for (Account account : next.accounts().all()) {
            long id = list.byName().containsKey(account.name()) ? 0 : newId.applyAsLong(account);
            if (id != 0) withIds.computeIfPresent(account.name(), (_, text) -> ID + id + " " + text);
        }
        return UserList.excess(withIds).isEmpty() ? withIds : rules;
    }

    /// The first word of rules with its space, if it is an id; else empty.
    private static String idWord(String rules) {
        return rules.startsWith(ID) ? rules.substring(0, rules.indexOf(' ') + 1) : "";
    }
}
