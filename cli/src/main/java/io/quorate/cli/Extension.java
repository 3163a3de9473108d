package io.quorate.cli;

import java.util.List;

/// Commands of a jar that is not on a node's class path. [java.util.ServiceLoader] finds them.
public interface Extension {
    /// Objects with picocli's annotations, or their `CommandSpec`.
    List<Object> commands();
}
