package io.quorate.core.command.string;

import io.quorate.core.collection.Making;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;

/// The string. Its one part in an event is its value.
public final class StringType extends ValueType {
    /// Longest string that Redis stores together with its header, bytes.
    private static final int EMBEDDED_BYTES_MAX = 44;

    public StringType() {
        super(Head.STRING, "string");
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(
                Strings.readingAndSetting(),
                Strings.parts(limits.valueBytesMax()),
                Strings.several(),
                ConditionalStrings.commands(),
                Counting.commands(),
                Bits.commands(limits.valueBytesMax()),
                BitFields.commands(limits.valueBytesMax()),
                List.of(CommonSubsequence.command(limits.valueBytesMax())),
                HyperLogLogs.commands(encodings));
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        if (head.generation() != Head.NO_GENERATION) return "raw";
        if (Numbers.isInteger(head.row(), head.valueOffset(), head.row().length)) return "int";
        return head.valueLength() <= EMBEDDED_BYTES_MAX ? "embstr" : "raw";
    }

    @Override
    public DumpWriter dump(Transaction transaction, Key key, Head head) {
        DumpWriter writer = DumpWriter.string(head.valueLength());
        writer.put(head.row(), head.valueOffset(), head.valueLength());
        return writer;
    }

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Head string = Head.string(dump.elements().next(), deadlineMillis);
        return (_, _) -> new Making.Progress(string, null);
    }

    @Override
    public List<byte[]> parts(Head head) {
        return List.of(head.value());
    }

    @Override
    public Reply value(List<Reply> parts) {
        return parts.getFirst();
    }
}
