package io.quorate.server.config;

/// The keys that say who may log in, beside `requirepass`.
public final class UserKeys {
    static final KeyGroup KEYS = new KeyGroup();

    public static final Key<String> REQUIREPASS_FILE = KEYS.add(SecretFiles.keyOf(Keys.REQUIREPASS));

    public static final Key<String> ACLFILE = KEYS.fixed("aclfile", new Kind.Text("a file"), "", """
        File with a line `user NAME RULE...` for each [user](../operate/security.md#users), which `ACL SAVE` writes and \
        `ACL LOAD` reads. \
        Each start [applies the edits](security.md#edits-of-the-settings) of the file, in a cluster to all \
        nodes. Without this key, such lines may stand in the settings file.\
        """);
    public static final Key<String> RECOVER_USER = KEYS.fixed("recover-user", new Kind.Text("a user's name"), "", """
                When the node starts, sets this user in the whole cluster to what the node's own settings say: the \
                way back in after [a lost password](../operate/security.md#a-lost-password). Set it for one start only.\
                """);

    private UserKeys() {}
}
