package io.quorate.server.admin;

import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.server.guard.Origin;

/// A request to the admin port.
///
/// @param path without its query

record AdminRequest(Origin origin, String method, String path, HttpHeaders headers, byte[] body) {
    /// True for the console's files and its API.
    boolean isOfConsole() {
        return path.equals("/") || path.startsWith("/console/") || path.startsWith("/api/");
    }

    /// A text without the password.
    @Override
    public String toString() {
        return method + " " + path;
    }
}
