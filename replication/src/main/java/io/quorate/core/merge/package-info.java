/// Values that replicas merge in any order: the state of leaderless tables, one [Cell] for each row.
///
/// Begin at [Cell]. [Latest] keeps the last write. [Dotted] keeps concurrent values, and adds up increments; its
/// [Part]s show how. A [Stamp] names a write. May use `identity`, `rule`, `time` and `wire`.
///
/// Holds: merging is associative, commutative and idempotent. A write replaces what its coordinator had seen, and
/// nothing else. Equal cells have equal bytes.
///
/// The caller ensures:
///
/// - The stamps of a writer grow.
/// - A writer writes only to a copy that has all its earlier writes to the partition. So a node takes a new writer's
///   identity whenever its copy may lack some: after a restart, and when a dropped replica starts again empty. It may
///   take one that it used before, once the copy has all writes under it. Cells then keep few [Part]s, however
///   often nodes restart. (Moving sums from old parts to a new one would not do: a concurrent removal knows only the
///   old parts, and the sum would come back.)
/// - The conditions of [Cell#prune] hold.
///
/// After Preguiça, Baquero, Almeida, Fonte and Gonçalves 2010, "Dotted Version Vectors", and Almeida, Shoker and
/// Baquero 2018, "Delta State Replicated Data Types".
@NullMarked
package io.quorate.core.merge;

import org.jspecify.annotations.NullMarked;
