package io.quorate.spark.value;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.MetadataBuilder;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/// The mark of a column of text that may be meant as numbers or dates, or of numbers that may be meant as dates.
/// It lies in the column's metadata, which Spark keeps while a query passes the column on. [Uses] finds the
/// queries that it refuses.
///
/// @param refused the mildest use that is refused
/// @param refusal the message, with the options that settle the doubt
public record Doubt(Use refused, String refusal) {
    private static final String REFUSED = "quorate.refused";
    private static final String REFUSAL = "quorate.refusal";

    /// The uses of a column. Each one depends more on the column's type than the one before.
    public enum Use {
        /// The values are passed on.
        COPY,
        /// They are matched, grouped, or given to a function.
        MATCH,
        /// They are ordered, or converted without a cast.
        ORDER
    }

    /// The doubt in the metadata of a column.
    public static Optional<Doubt> of(Metadata marks) {
        return marks.contains(REFUSED)
                ? Optional.of(new Doubt(Use.valueOf(marks.getString(REFUSED)), marks.getString(REFUSAL)))
                : Optional.empty();
    }

    /// The doubts about a column and about the members of its objects.
    public static Stream<Doubt> in(StructField column) {
        return marks(column).flatMap(marks -> of(marks).stream());
    }

    /// @throws IllegalArgumentException if this use is refused
    public void check(Use use) {
        if (use.compareTo(refused) >= 0) throw new IllegalArgumentException(refusal);
    }

    /// A column of text with this doubt.
    StructField column(String name) {
        return column(name, DataTypes.StringType);
    }

    /// A column with this doubt.
    StructField column(String name, DataType type) {
        Metadata marks = new MetadataBuilder()
                .putString(REFUSED, refused.name())
                .putString(REFUSAL, refusal)
                .build();
        return new StructField(name, type, true, marks);
    }

    /// The metadata of a column and of the members of its objects.
    static Stream<Metadata> marks(StructField column) {
        DataType type = column.dataType();
        while (type instanceof ArrayType array) type = array.elementType();
        Stream<StructField> members = type instanceof StructType struct ? Stream.of(struct.fields()) : Stream.empty();
        return Stream.concat(Stream.of(column.metadata()), members.flatMap(Doubt::marks));
    }
}
