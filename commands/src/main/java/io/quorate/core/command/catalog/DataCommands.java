package io.quorate.core.command.catalog;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.expiry.Expiry;
import io.quorate.core.command.geo.Geo;
import io.quorate.core.command.hash.HashType;
import io.quorate.core.command.key.Dumps;
import io.quorate.core.command.key.Keys;
import io.quorate.core.command.key.ObjectCommand;
import io.quorate.core.command.key.Sorting;
import io.quorate.core.command.keyspace.DatabaseSwap;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.command.list.ListType;
import io.quorate.core.command.set.SetType;
import io.quorate.core.command.stream.StreamType;
import io.quorate.core.command.string.StringType;
import io.quorate.core.command.zset.SortedSetType;
import java.util.ArrayList;
import java.util.List;

/// The commands that read and write keys and their values.
public final class DataCommands {
    /// The types of values. A new type is added here.
    public static final ValueTypes TYPES = new ValueTypes(List.of(
            new StringType(), new HashType(), new SetType(), new ListType(), new SortedSetType(), new StreamType()));

    private DataCommands() {}

    /// All families.
    ///
    /// @param limits bounds on each command
    public static List<Command> all(CommandLimits limits) {
        return all(limits, new Encodings(), TYPES);
    }

    /// As above, with bounds for what `OBJECT ENCODING` says, and for some types.
    public static List<Command> all(CommandLimits limits, Encodings encodings, ValueTypes types) {
        List<Command> all = new ArrayList<>();
        for (ValueType type : types.all()) type.commands(limits, encodings).forEach(all::addAll);
        all.addAll(Geo.commands(limits));
        all.addAll(Keys.commands(limits, types));
        all.addAll(Expiry.commands());
        all.addAll(Keyspace.commands(limits, types));
        all.add(Databases.select(limits));
        all.add(DatabaseSwap.command(limits, types));
        all.add(ObjectCommand.command(encodings, types));
        all.addAll(Dumps.commands(limits, types));
        all.addAll(Sorting.commands(limits));

        return all;
    }
}
