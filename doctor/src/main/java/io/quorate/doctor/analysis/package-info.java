/// Where the time of a Spark job goes, and what more cores would bring.
///
/// Begin at [Diagnosis] for one run, and at [Scalability] for several. May use `eventlog` and `core.report`.
/// Used by `report` and `cli`.
///
/// The models are Amdahl's law and Neil Gunther's Universal Scalability Law.
@NullMarked
package io.quorate.doctor.analysis;

import org.jspecify.annotations.NullMarked;
