package io.quorate.server.config;

/// The keys about the rights of users.
public final class AclKeys {
    /// The channels of a new user.
    public enum Channels {
        RESETCHANNELS,
        ALLCHANNELS
    }

    static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Channels> PUBSUB_DEFAULT = KEYS.live(
            "acl-pubsub-default",
            new Kind.Choice<>(Channels.class),
            Channels.RESETCHANNELS,
            "The channels that a new user or selector may use before any rule: none, or all.");

    public static final Key<Long> LOG_ENTRIES_MAX = KEYS.live(
            "acllog-max-len",
            new Kind.Count(0, 1L << 16),
            128L,
            "Maximum number of entries kept in `ACL LOG`. 0: none.");

    private AclKeys() {}

    /// True if new users and selectors begin with all channels.
    public static boolean hasAllChannels(Configuration configuration) {
        return configuration.get(PUBSUB_DEFAULT) == Channels.ALLCHANNELS;
    }
}
