package io.quorate.core.backup;

import java.util.Optional;
import java.util.function.Consumer;

/// The port to an object store, such as S3.
@FunctionalInterface
public interface ObjectSink {
    /// Stores an object of a backup.
    ///
    /// @param target the address of the backup
    /// @param then receives the reason of a failure, or nothing once it is durable; never from inside the call
    void put(String target, String name, byte[] bytes, Consumer<Optional<String>> then);
}
