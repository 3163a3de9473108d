package io.quorate.core.acl;

/// The tables that exist, for rules that name tables.
@FunctionalInterface
public interface NamedTables {
    /// No table but `default`.
    NamedTables NONE = _ -> false;

    /// True if the bytes before a key's first colon name a table other than `default`.
    boolean own(byte[] key);
}
