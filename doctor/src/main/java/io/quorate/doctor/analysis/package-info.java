/// Where the time of a Spark job goes, and what more cores would bring.
///
/// Begin at [Diagnosis] for one run, and at [Scalability] for several. May use `eventlog`. Used by `report` and `cli`.
///
/// After Amdahl 1967, and Gunther 2007, "Guerrilla Capacity Planning", chapters 4 and 5.
@NullMarked
package io.quorate.doctor.analysis;

import org.jspecify.annotations.NullMarked;
