package io.quorate.server.resp;

/// Limits for the size of a request. A larger request is refused, and the connection closes.
///
/// @param argumentsMax number of arguments of one request, including the command name; at least 16
/// @param bulkBytesMax size of one argument
/// @param inlineBytesMax size of an inline request, and of any line with a length
/// @param requestBytesMax size of all arguments of one request together
public record RequestLimits(int argumentsMax, int bulkBytesMax, int inlineBytesMax, long requestBytesMax) {
    /// Memory of an argument besides its bytes: array header, reference, rounding.
    static final int ARGUMENT_OVERHEAD_BYTES = 32;
    /// As in Redis: `HELLO` and `AUTH` need no more, and other commands need the password first.
    static final int ARGUMENTS_MAX_BEFORE_AUTH = 10;
    /// As in Redis.
    static final int BULK_BYTES_MAX_BEFORE_AUTH = 16_384;

    /// Size of a whole request, or of an inline one: a name and a password of the greatest length, and some words.
    static final int REQUEST_BYTES_MAX_BEFORE_AUTH = 2 * BULK_BYTES_MAX_BEFORE_AUTH + 1_024;
}
