package io.quorate.jobs.standard;

import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/// Generated orders and customers, for jobs that are run without input. They are the same in every run.
final class Shop {
    static final int ORDERS = 1_000_000;
    private static final int CUSTOMERS = 10_000;

    private Shop() {}

    static Dataset<Row> orders(SparkSession spark, long count) {
        return spark.range(count)
                .selectExpr(
                        "id",
                        "pmod(hash(id, 1), " + CUSTOMERS + "L) AS customer",
                        "date_add(DATE '2026-01-01', pmod(hash(id, 2), 365)) AS day",
                        "CAST(pmod(hash(id, 3), 20000) / 100 AS DECIMAL(6, 2)) AS total",
                        "md5(CAST(id AS STRING)) AS receipt");
    }

    static Dataset<Row> customers(SparkSession spark) {
        return spark.range(CUSTOMERS)
                .selectExpr(
                        "id AS customer",
                        "concat('customer ', id) AS name",
                        "elt(1 + pmod(hash(id), 4), 'north', 'east', 'south', 'west') AS region");
    }
}
