package io.quorate.server.config;

import java.util.List;

/// The keys about the rights of users.
public final class AclKeys {
    /// The channels of a new user.
    public enum Channels {
        RESETCHANNELS,
        ALLCHANNELS
    }

    public static final Key<Channels> PUBSUB_DEFAULT = new Key<>(
            "acl-pubsub-default",
            new Kind.Choice<>(Channels.class),
            Channels.RESETCHANNELS,
            true,
            false,
            "The channels that a new user or selector may use before any rule: none, or all.");

    public static final Key<Long> LOG_ENTRIES_MAX = new Key<>(
            "acllog-max-len",
            new Kind.Count(0, 1L << 16),
            128L,
            true,
            false,
            "Maximum number of entries kept in `ACL LOG`. 0: none.");

    private AclKeys() {}

    static List<Key<?>> all() {
        return List.of(PUBSUB_DEFAULT, LOG_ENTRIES_MAX);
    }

    /// True if new users and selectors begin with all channels.
    public static boolean hasAllChannels(Configuration configuration) {
        return configuration.get(PUBSUB_DEFAULT) == Channels.ALLCHANNELS;
    }
}
