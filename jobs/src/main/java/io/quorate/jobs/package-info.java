/// The commands of `quorate batch` that run Spark. The script `quorate` starts them on a class path of their own.
///
/// Begin at [Main]. May use `logins`, `query`, `run` and `standard`.
@NullMarked
package io.quorate.jobs;

import org.jspecify.annotations.NullMarked;
