package io.quorate.core.table;

/// A requested change of the tables.
public sealed interface Definition {
    /// The name of the table.
    String name();

    /// Create the table. Refused while `default` holds keys that would belong to it.
    record Created(Table table) implements Definition {
        @Override
        public String name() {
            return table.name();
        }
    }

    /// Create the table with the keys that `default` has under its prefix.
    record Adopted(Table table) implements Definition {
        @Override
        public String name() {
            return table.name();
        }
    }

    /// Give the table these options.
    record Altered(Table table) implements Definition {
        @Override
        public String name() {
            return table.name();
        }
    }

    /// Drop the table.
    ///
    /// @param isForced whether to delete the table's keys, too; otherwise a table that has keys is not dropped
    record Dropped(String name, boolean isForced) implements Definition {}
}
