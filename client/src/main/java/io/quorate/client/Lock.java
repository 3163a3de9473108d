package io.quorate.client;

/// A lock as it was given to one holder. Its lease may have ended since, so writes need [Request#fenced(Lock)].
///
/// @param token the fencing token: larger than that of each earlier holder
public record Lock(String name, long token) {}
