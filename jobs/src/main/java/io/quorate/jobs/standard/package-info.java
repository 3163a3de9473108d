/// The standard jobs of batch processing. Each runs without arguments, and shows with figures what a technique saves.
///
/// A class for each command. May use `spark.value`, `files`, `query` and `run`.
@NullMarked
package io.quorate.jobs.standard;

import org.jspecify.annotations.NullMarked;
