/// Checks that transactions over several keys are strictly serializable.
///
/// Begin at [StrictSerializability]. Transactions read lists and append to them ([Access]), so each read shows the
/// order of all earlier writes. [Versions] recovers that order, and [Dependencies] looks for a cycle.
/// May use `history`. After Kingsbury and Alvaro 2020 (Elle), with the anomalies of Adya 1999.
@NullMarked
package io.quorate.verify.serializability;

import org.jspecify.annotations.NullMarked;
