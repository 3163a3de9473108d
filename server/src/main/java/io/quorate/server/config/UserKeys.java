package io.quorate.server.config;

import java.util.List;

/// The keys that say who may log in, beside `requirepass`.
public final class UserKeys {
    public static final Key<String> REQUIREPASS_FILE = SecretFiles.keyOf(Keys.REQUIREPASS);

    private UserKeys() {}

    static List<Key<?>> all() {
        return List.of(REQUIREPASS_FILE);
    }
}
