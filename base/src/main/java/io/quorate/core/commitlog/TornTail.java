package io.quorate.core.commitlog;

/// The end of a log that a crash has left partly written, and that was cut.
///
/// @param segment name of the file
/// @param position position of the cut in the file, in bytes
/// @param why the flaw in the batch that begins there
public record TornTail(String segment, long position, String why) {}
