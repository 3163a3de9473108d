package io.quorate.bench.cores;

/// What a [LoadedNode] has done in one window.
///
/// @param perSecond replies of all shards
/// @param pausedShare share of the time, 0 to 1, in which the garbage collector has stopped all shards
/// @param lockWaitCount times that a shard's thread has waited for a lock, or for another thread
record Window(double perSecond, double pausedShare, long lockWaitCount) {
    static final String MARK = "window ";

    /// The window as a line of a node's output.
    String line() {
        return MARK + perSecond + " " + pausedShare + " " + lockWaitCount;
    }

    static Window parse(String line) {
        String[] words = line.split(" ", -1);
        return new Window(Double.parseDouble(words[1]), Double.parseDouble(words[2]), Long.parseLong(words[3]));
    }
}
