package io.quorate.core.command;

import java.util.Optional;

/// How tables without leaders treat a command. A command with keys declares a way or a reason.
///
/// @param way how they carry the command out
/// @param reason why they refuse the command
/// @param type of the collection that the command is about, such as [io.quorate.core.store.Head#SET]; 0 if none
/// @param elements where the arguments name elements of that collection
/// @param options those that change what a write does
public record Leaderless(Way way, Optional<Reason> reason, int type, ElementNames elements, OptionWords options) {
    /// The ways in which `core.leaderless` carries commands out. Most of them run the command's own body on the
    /// values that replicas have sent. A table refuses a command if its rule for conflicts lacks the way.
    public enum Way {
        /// The command is refused, or is not about keys.
        NONE,

        /// Reads strings.
        READ,
        /// Reads the deadline of a key of any type.
        READ_DEADLINE,
        /// Reads the existence or type of keys.
        LOOK,
        /// Reads the representation of any value.
        DESCRIBE,
        /// Replaces values with strings.
        SET,
        /// Adds to the number in a string.
        INCREMENT,
        /// Deletes keys.
        DELETE,
        /// Sets or removes the deadline of a key.
        EXPIRE,
        /// Reads the concurrent values of a key.
        SIBLINGS,
        /// Replaces concurrent values.
        RESOLVE,

        /// Reads the elements that the arguments name.
        READ_NAMED,
        /// Sets or removes the named elements.
        CHANGE_NAMED,
        /// Adds the named members to a set. It need not read first: a new member merges with whatever others
        /// have.
        ADD_NAMED,
        /// Adds to the numbers in the named elements.
        INCREMENT_NAMED,
        /// Counts the members below the named one.
        RANK,
        /// Counts the members above the named one.
        REVERSE_RANK,

        /// Counts the elements of a collection.
        COUNT,
        /// Returns the members of a set.
        LIST_MEMBERS,
        /// Returns the fields of a hash.
        LIST_FIELDS,
        /// Returns the values of a hash.
        LIST_VALUES,
        /// Returns the fields of a hash with their values.
        LIST_PAIRS,
        /// Picks random elements.
        PICK,
        /// Returns the elements at a cursor.
        SCAN,
        /// Returns a range of a sorted set.
        RANGE,
        /// Counts a range of a sorted set.
        COUNT_RANGE,
        /// Removes a range of a sorted set.
        REMOVE_RANGE,
        /// Reads several collections whole.
        COMBINE,

        /// Counts all keys.
        COUNT_KEYS,
        /// Returns the keys that match a pattern.
        LIST_KEYS,
        /// Picks a random key.
        PICK_KEY,
        /// Returns the keys at a cursor.
        SCAN_KEYS,
        /// Deletes all keys.
        FLUSH,
        /// Returns a page of a bulk read.
        PAGE,
        /// Measures the lateness of a table's rows.
        LATENESS
    }

    /// Why no table without leaders carries out a command.
    public enum Reason {
        NEWEST("depends on the newest value, which only a leader knows for sure"),
        PART("changes a part of a string, and replicas may do so in different orders"),
        ORDER("needs one order of all writes, which only a leader gives"),
        SEVERAL("changes or compares several keys in one step, which only a leader can do"),
        SCRIPT("runs several commands in one step, which only a leader can do"),
        USES("needs the times at which keys were used, which only tables with leaders keep"),
        SALT("is for counters with a leader (with conflict=crdt, INCRBY is spread anyway)"),
        TRANSACTION("is about a transaction, which is one step of a leader");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /// The reason as the end of a sentence that begins with the command.
        public String text() {
            return text;
        }
    }
}
