/// Histories of operations and the checkers that judge them.
///
/// Pure and independent, so that simulated and real clusters are judged by the same code. Begin at
/// [io.quorate.verify.history.History], where clients record; then choose the checker for the guarantee:
/// [io.quorate.verify.linearizability.Linearizability] if every result must be right,
/// [io.quorate.verify.serializability.StrictSerializability] for transactions over several keys, and
/// [io.quorate.verify.durability.Durability] if only the final state can be read.
/// May use nothing but the JDK. Used by `sim` and `cli`.
@NullMarked
package io.quorate.verify;

import org.jspecify.annotations.NullMarked;
