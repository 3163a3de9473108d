/// Servers as child processes: started on a free port in an empty folder, observed, and always stopped.
///
/// Begin at [ServerProcess]; a [ServerCommand] describes how to start one. [CpuTime] reads the resource usage of
/// processes from `/proc`, so this package needs Linux.
///
/// May use `server.client` and `server.process`. Used by `aging`, `figures`, `single` and `cluster`.
///
/// Holds: no server outlives this process, unless this process is killed by a signal that cannot be caught.
@NullMarked
package io.quorate.bench.peer;

import org.jspecify.annotations.NullMarked;
