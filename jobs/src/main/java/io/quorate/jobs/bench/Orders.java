package io.quorate.jobs.bench;

import io.quorate.client.Request;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.StructType;

/// The data of the benchmark: orders with six fields, the same in each run.
final class Orders {
    static final StructType SCHEMA =
            StructType.fromDDL("id long, customer long, country string, status string, cents long, coupon string");

    private Orders() {}

    static Dataset<Row> make(SparkSession spark, long count) {
        return spark.range(count)
                .selectExpr(
                        "id",
                        "pmod(xxhash64(id, 1), 1000000) customer",
                        "array('DE', 'FR', 'IN', 'JP', 'US')[pmod(hash(id, 2), 5)] country",
                        "array('open', 'paid', 'shipped')[pmod(hash(id, 3), 3)] status",
                        "pmod(xxhash64(id, 4), 100000) cents",
                        "hex(xxhash64(id, 5)) coupon");
    }

    /// The query of every scan: the number of rows, and a checksum of all their values.
    static Row digest(Dataset<Row> orders) {
        return orders.selectExpr("count(*)", "bit_xor(xxhash64(" + String.join(", ", SCHEMA.fieldNames()) + "))")
                .first();
    }

    /// The `HSET` that stores an order as the connector does.
    static Request write(String table, Row order) {
        var arguments = new ArrayList<Object>(List.of(table + ":" + order.getLong(0)));
        for (int i = 0; i < SCHEMA.length(); i++) {
            arguments.add(SCHEMA.fields()[i].name());
            arguments.add(order.get(i));
        }
        return Request.of("HSET", arguments);
    }
}
