/// Child processes for tools: the nodes and other servers that the command line, the benchmarks and the tests
/// start.
///
/// Begin at [ChildProcess]. A [WorkFolder] is a temporary folder that ends together with its processes. May use
/// nothing of Quorate. Used by `bench`, `cli` and `tools`.
@NullMarked
package io.quorate.server.process;

import org.jspecify.annotations.NullMarked;
