package io.quorate.spark.read;

import org.apache.spark.sql.connector.metric.CustomSumMetric;
import org.apache.spark.sql.connector.metric.CustomTaskMetric;

/// The metric of a scan with the bytes that its tasks have received. Public, because Spark finds it by its name.
public final class BytesRead extends CustomSumMetric {
    private static final String NAME = "bytesRead";

    /// The bytes of one task.
    record OfTask(long value) implements CustomTaskMetric {
        @Override
        public String name() {
            return NAME;
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "bytes read from Quorate";
    }
}
