/// `quorate bench batch`: the connector beside Redis and Parquet, in one run on the same data (docs/guides/spark.md).
///
/// Begin at [BatchBench]. [Comparison] measures, and [Report] prints. [RedisRows] is the baseline, [Probe] the client
/// that is timed during a scan.
///
/// May use `run` and `client`.
@NullMarked
package io.quorate.jobs.bench;

import org.jspecify.annotations.NullMarked;
