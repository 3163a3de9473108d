package io.quorate.server.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.core.acl.Account;
import io.quorate.server.config.ConfigurationException;
import java.io.ByteArrayOutputStream;
import java.util.List;

/// Reads fuzzed bytes as an `aclfile`. The file must be refused in one line, or have users that come back unchanged
/// from a file with their rules.
public final class UserFileFuzz {
    private UserFileFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) {
        List<Account> users;
        try {
            users = UserFile.parse("fuzzed", data);
        } catch (ConfigurationException refused) {
            if (String.valueOf(refused.getMessage()).lines().count() != 1)
                throw new AssertionError("not one line", refused);
            return;
        }
        var saved = new ByteArrayOutputStream();
        for (Account user : users) {
            saved.writeBytes(("user " + user.name()).getBytes(UTF_8));
            for (byte[] rule : user.rules()) {
                saved.write(' ');
                saved.writeBytes(rule);
            }
            saved.write('\n');
        }
        if (!UserFile.parse("saved", saved.toByteArray()).equals(users)) {
            throw new AssertionError("changed by saving: " + saved.toString(UTF_8));
        }
    }
}
