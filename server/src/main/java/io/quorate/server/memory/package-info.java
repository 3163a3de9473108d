/// The memory of the row cache, outside the heap.
///
/// [NativeBlocks] gives the cache its blocks, [Mappings] gets them from the kernel, and [SpareMemory] says how much the
/// cache may take. [HeapShrinker] frees memory for it. May use `core`.
@NullMarked
package io.quorate.server.memory;

import org.jspecify.annotations.NullMarked;
