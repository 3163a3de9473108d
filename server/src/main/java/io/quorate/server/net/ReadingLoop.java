package io.quorate.server.net;

/// An event loop that reads all ready sockets of a round first, and then runs its tasks.
interface ReadingLoop {
    /// Sets the action that runs in each round after the sockets are read, before the tasks.
    void afterReading(Runnable action);
}
