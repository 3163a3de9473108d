package io.quorate.spark.feed;

import io.quorate.client.ChangePage;
import io.quorate.client.Stamp;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.sql.connector.read.streaming.Offset;

/// A cursor that lies between two transactions, as an offset of Spark.
final class FeedOffset extends Offset {
    private static final Pattern FORM = Pattern.compile("\\{\"cursor\":\"(\\p{XDigit}+)\",\"stamp\":(\\d{1,19})}");

    final String cursor;

    /// All events up to this stamp lie in front of the cursor.
    final Stamp complete;

    FeedOffset(String cursor, Stamp complete) {
        this.cursor = cursor;
        this.complete = complete;
    }

    static FeedOffset behind(ChangePage page) {
        return new FeedOffset(page.cursor(), page.complete());
    }

    static FeedOffset parse(String json) {
        Matcher parts = FORM.matcher(json.strip());
        if (parts.matches()) return new FeedOffset(parts.group(1), new Stamp(Long.parseLong(parts.group(2))));
        throw new IllegalArgumentException(
                "the checkpoint has the offset " + json + " of another source: use a new checkpointLocation");
    }

    @Override
    public String json() {
        return "{\"cursor\":\"" + cursor + "\",\"stamp\":" + complete.value() + "}";
    }
}
