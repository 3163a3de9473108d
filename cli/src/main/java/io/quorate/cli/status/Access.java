package io.quorate.cli.status;

import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The means by which a tool gets into a node.
///
/// @param user empty for the default user
/// @param password empty if there is none
/// @param tls empty for plain text
public record Access(String user, String password, Optional<SSLContext> tls) {
    /// Plain text, and no login.
    public static final Access OPEN = new Access("", "", Optional.empty());

    boolean hasLogin() {
        return !user.isEmpty() || !password.isEmpty();
    }

    @Override
    public String toString() {
        return user; // without the password
    }
}
