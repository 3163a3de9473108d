package io.quorate.core.command.catalog;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.expiry.Expiry;
import io.quorate.core.command.geo.Geo;
import io.quorate.core.command.hash.FieldAccess;
import io.quorate.core.command.hash.Hashes;
import io.quorate.core.command.key.Dumps;
import io.quorate.core.command.key.Keys;
import io.quorate.core.command.key.ObjectCommand;
import io.quorate.core.command.key.Sorting;
import io.quorate.core.command.keyspace.DatabaseSwap;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.command.list.ListSearch;
import io.quorate.core.command.list.Lists;
import io.quorate.core.command.set.SetAlgebra;
import io.quorate.core.command.set.Sets;
import io.quorate.core.command.stream.Claims;
import io.quorate.core.command.stream.ConsumerGroups;
import io.quorate.core.command.stream.EntryDeletion;
import io.quorate.core.command.stream.StreamInfo;
import io.quorate.core.command.stream.StreamReads;
import io.quorate.core.command.stream.Streams;
import io.quorate.core.command.string.BitFields;
import io.quorate.core.command.string.Bits;
import io.quorate.core.command.string.CommonSubsequence;
import io.quorate.core.command.string.ConditionalStrings;
import io.quorate.core.command.string.Counting;
import io.quorate.core.command.string.HyperLogLogs;
import io.quorate.core.command.string.Strings;
import io.quorate.core.command.zset.SortedSetAlgebra;
import io.quorate.core.command.zset.SortedSetRanges;
import io.quorate.core.command.zset.SortedSets;
import java.util.ArrayList;
import java.util.List;

/// The commands that read and write keys and their values.
public final class DataCommands {
    private DataCommands() {}

    /// All families.
    ///
    /// @param limits bounds on each command
    public static List<Command> all(CommandLimits limits) {
        return all(limits, new Encodings());
    }

    /// As above, with bounds for what `OBJECT ENCODING` says.
    public static List<Command> all(CommandLimits limits, Encodings encodings) {
        List<Command> all = new ArrayList<>();
        all.addAll(Strings.commands(limits.valueBytesMax()));
        all.addAll(ConditionalStrings.commands());
        all.addAll(Counting.commands());
        all.addAll(Bits.commands(limits.valueBytesMax()));
        all.addAll(BitFields.commands(limits.valueBytesMax()));
        all.add(CommonSubsequence.command(limits.valueBytesMax()));
        all.addAll(Hashes.commands());
        all.addAll(FieldAccess.commands());
        all.addAll(Sets.commands());
        all.addAll(SetAlgebra.commands(limits));
        all.addAll(Lists.commands(limits));
        all.addAll(ListSearch.commands(limits));
        all.addAll(SortedSets.commands());
        all.addAll(SortedSetRanges.commands(limits));
        all.addAll(SortedSetAlgebra.commands(limits));
        all.addAll(Geo.commands(limits));
        all.addAll(HyperLogLogs.commands(encodings));
        all.addAll(Streams.commands(encodings));
        all.addAll(EntryDeletion.commands());
        all.addAll(StreamReads.commands());
        all.addAll(ConsumerGroups.commands());
        all.addAll(Claims.commands());
        all.add(StreamInfo.command());
        all.addAll(Keys.commands(limits));
        all.addAll(Expiry.commands());
        all.addAll(Keyspace.commands(limits));
        all.add(Databases.select(limits));
        all.add(DatabaseSwap.command(limits));
        all.add(ObjectCommand.command(encodings));
        all.addAll(Dumps.commands(limits));
        all.addAll(Sorting.commands(limits));

        return all;
    }
}
