package io.quorate.server.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;

/// An answer of the admin port.
///
/// @param type the media type of the body
record Answer(HttpResponseStatus status, String type, byte[] body) {
    /// An answer of one line.
    static Answer text(HttpResponseStatus status, String line) {
        return new Answer(status, "text/plain; charset=utf-8", (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
