package io.quorate.bench.load;

import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The way in which connections reach a server.
///
/// @param tls empty for plain text
/// @param login the arguments of `AUTH`; empty for none
public record Access(Optional<SSLContext> tls, List<String> login) {
    /// Plain text, as the default user.
    public static final Access OPEN = new Access(Optional.empty(), List.of());

    public Access {
        login = List.copyOf(login);
    }
}
