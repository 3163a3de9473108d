package io.quorate.spark.store;

/// The names of columns, fields and keys that the connector reserves.
public final class Names {
    /// The key column, unless `key-column` names another.
    public static final String KEY = "_key";
    /// The column with the id of a stream entry.
    public static final String ID = "_id";
    /// The column with the time in that id.
    public static final String TIME = "_time";
    /// The columns of the elements of sorted sets, sets and lists, as the client names them.
    public static final String MEMBER = "member";

    public static final String SCORE = "score";
    public static final String POSITION = "position";
    public static final String ELEMENT = "element";
    /// The field with the batch id of a row.
    public static final String BATCH = "_batch";
    /// The prefix of the keys in which an overwrite stages its rows. These keys are never rows.
    public static final String STAGING = "_spark-staging:";
    /// The entry in the metadata of an inferred column that reads other values of JSON as strings.
    public static final String MIXED = "quorate.mixed";
    /// The entry for an inferred column that has `null` of JSON: the paths at which it has that.
    public static final String NULLS = "quorate.nulls";
    /// The entry with the name of the member that a column with one of these two entries was read from.
    public static final String SOURCE = "quorate.source";

    private Names() {}
}
