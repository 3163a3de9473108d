package io.quorate.server.admin;

import io.quorate.server.guard.Origin;
import org.jspecify.annotations.Nullable;

/// A request to the admin port.
///
/// @param path without its query
/// @param authorization the header of that name; null if there is none
record AdminRequest(
        Origin origin, String method, String path, @Nullable String authorization, byte[] body) {
    /// A text without the password.
    @Override
    public String toString() {
        return method + " " + path;
    }
}
