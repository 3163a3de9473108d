/// Diagnoses of Spark jobs, as text and as a picture.
///
/// Begin at [TextReport] and [SvgReport]. May use `analysis`. Used by `cli`.
@NullMarked
package io.quorate.doctor.report;

import org.jspecify.annotations.NullMarked;
