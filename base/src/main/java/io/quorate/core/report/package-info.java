/// The parts that the reports of several commands share: [TextTable], and [ScalabilityLaw] for predictions.
///
/// May use nothing of Quorate. Used by `bench`, `cli`, `doctor` and `tools`.
@NullMarked
package io.quorate.core.report;

import org.jspecify.annotations.NullMarked;
