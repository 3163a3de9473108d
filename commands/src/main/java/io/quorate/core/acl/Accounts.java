package io.quorate.core.acl;

import io.quorate.core.identity.User;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// All users by name. The user `default` is always among them.
public final class Accounts {
    /// The users of a new node: `default`, without a password and with all rights.
    public static final Accounts OPEN = of(List.of());

    private final SortedMap<String, Account> byName;

    private Accounts(SortedMap<String, Account> byName) {
        byName.putIfAbsent(User.DEFAULT.name(), Account.DEFAULT);
        this.byName = byName;
    }

    /// @param accounts of two with one name the later counts; [Account#DEFAULT] is added if none is `default`
    public static Accounts of(Collection<Account> accounts) {
        SortedMap<String, Account> byName = new TreeMap<>();
        for (Account account : accounts) byName.put(account.name(), account);
        return new Accounts(byName);
    }

    /// The accounts in the order of their names.
    public List<Account> all() {
        return List.copyOf(byName.values());
    }

    public Optional<Account> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Account defaultAccount() {
        return Objects.requireNonNull(byName.get(User.DEFAULT.name()));
    }

    /// A copy with one more account, which replaces that of the same name.
    public Accounts with(Account account) {
        SortedMap<String, Account> next = new TreeMap<>(byName);
        next.put(account.name(), account);
        return new Accounts(next);
    }

    /// A copy without the named account.
    ///
    /// @throws IllegalArgumentException for `default`
    public Accounts without(String name) {
        if (name.equals(User.DEFAULT.name())) throw new IllegalArgumentException("user 'default' cannot be removed");
        SortedMap<String, Account> next = new TreeMap<>(byName);
        next.remove(name);
        return new Accounts(next);
    }

    /// True if a new connection is the user `default` without logging in.
    public boolean isOpen() {
        return defaultAccount().isOn() && defaultAccount().needsNoPassword();
    }

    /// The account of a user who is on and has this password; else empty. An unknown name takes as long as a known one.
    public Optional<Account> authenticate(String name, byte[] password) {
        Optional<Account> account = find(name);
        boolean isRight = account.orElse(Account.DEFAULT).hasPassword(password);
        return account.filter(its -> isRight && its.isOn());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Accounts that && byName.equals(that.byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }

    @Override
    public String toString() {
        return byName.keySet().toString();
    }
}
