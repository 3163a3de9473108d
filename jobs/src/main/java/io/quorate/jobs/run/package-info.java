/// The run of a job: its Spark session, its progress bar, its figures, and the wording of its failures.
///
/// Begin at [Run]; the commands extend [JobCommand]. May use nothing.
@NullMarked
package io.quorate.jobs.run;

import org.jspecify.annotations.NullMarked;
