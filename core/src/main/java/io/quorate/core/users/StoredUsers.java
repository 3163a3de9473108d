package io.quorate.core.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.acl.RuleException;
import io.quorate.core.identity.User;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Users in both forms: as accounts, and as the text that a cluster stores. A change converts only the users that
/// differ.
///
/// @param rulesByName each character of the rules is one byte
public record StoredUsers(Accounts accounts, SortedMap<String, String> rulesByName) {
    public static StoredUsers of(Accounts accounts) {
        return new StoredUsers(Accounts.OPEN, new TreeMap<>()).changedTo(accounts);
    }

    @SuppressWarnings("ReferenceEquality") // an account that has not changed is the same object
    public StoredUsers changedTo(Accounts next) {
        SortedMap<String, String> rules = new TreeMap<>();
        for (Account account : next.all()) {
            boolean isSame = accounts.find(account.name()).orElse(null) == account;
            String text = isSame ? rulesByName.get(account.name()) : null;
            rules.put(account.name(), text == null ? textOf(account) : text);
        }
        return new StoredUsers(next, rules);
    }

    StoredUsers changedTo(SortedMap<String, String> next, Consumer<UserEvent> events) {
        List<Account> all = new ArrayList<>();
        next.forEach((name, rules) -> all.add(accounts.find(name)
                .filter(_ -> rules.equals(rulesByName.get(name)))
                .orElseGet(() -> restored(name, rules, events))));
        return new StoredUsers(Accounts.of(all), next);
    }

    public StoredUsers withIds(ToLongFunction<String> idByName) {
        List<Account> all = accounts.all().stream()
                .map(account ->
                        account.withId(account.user().equals(User.DEFAULT) ? 0 : idByName.applyAsLong(account.name())))
                .toList();
        return new StoredUsers(Accounts.of(all), rulesByName);
    }

    public static String textOf(Account account) {
        return account.rules().stream()
                .map(rule -> new String(rule, ISO_8859_1))
                .collect(Collectors.joining(" "));
    }

    private static Account restored(String name, String rules, Consumer<UserEvent> events) {
        try {
            return Account.restore(
                    name,
                    Stream.of(rules.split(" ", -1))
                            .map(rule -> rule.getBytes(ISO_8859_1))
                            .toList());
        } catch (RuleException newer) {
            events.accept(new UserEvent.Unreadable(name, newer.reason()));
            return Account.named(name, false);
        }
    }

    @Override
    public String toString() {
        return accounts.toString(); // without the hashes
    }
}
