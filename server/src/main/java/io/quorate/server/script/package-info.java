/// The Lua interpreter that runs scripts: Lua 5.1 itself, a native library, through Java's foreign function interface.
///
/// Begin at [LuaInterpreter]. [Lua] and [LuaStrings] are the interpreter's C interface, and [LuaMemory] bounds its
/// memory. The functions that scripts find are in `sandbox.lua` and in the families [BaseFunctions], [StringFunctions],
/// [RedisFunctions], [Json], [MessagePack], [Struct] and [Bits].
/// [StatefulLibraries] runs the functions that keep variables, with a [Journal] that undoes a dropped run.
/// [Values] converts between replies and Lua's values. May use `core`, `log` and `storage`. Used by the node.
///
/// An error in Lua is a jump over the frames of C functions, which must never cross a frame of Java. So Java calls Lua
/// only in ways that cannot fail, and a function written in Java that fails returns its error first and has Lua raise
/// it then: see [Lua#raiseOnReturn].
@NullMarked
package io.quorate.server.script;

import org.jspecify.annotations.NullMarked;
