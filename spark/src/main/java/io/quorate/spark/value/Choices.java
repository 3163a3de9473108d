package io.quorate.spark.value;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The options with which a user settles what the values of a column leave open. A member of an object is named
/// with its path, as `order.day`.
///
/// @param isOfFiles whether messages name the options of `batch sql`, and not those of the connector
public record Choices(List<String> texts, List<String> numbers, Day.@Nullable Order dateOrder, boolean isOfFiles)
        implements Serializable {
    /// Whether the user has said that a column is text.
    public boolean isText(String column) {
        return texts.stream().anyMatch(column::equalsIgnoreCase);
    }

    /// Whether the user has said that a column is numbers.
    public boolean isNumber(String column) {
        return numbers.stream().anyMatch(column::equalsIgnoreCase);
    }

    String text(String column) {
        return "keep the text with " + (isOfFiles ? "--text " : "the option text-columns=") + column;
    }

    String numberOrText(String column) {
        return ": " + number(column) + ", or " + text(column);
    }

    String orderOrText(String column) {
        return ": " + order() + ", or " + text(column);
    }

    String number(String column) {
        return "read numbers with " + (isOfFiles ? "--number " : "the option number-columns=") + column;
    }

    String order() {
        return "name the order of day, month and year with " + (isOfFiles ? "--date-order " : "the option date-order=")
                + "dmy, mdy or ymd";
    }
}
