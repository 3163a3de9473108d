package io.quorate.spark.store;

import io.quorate.client.ClientSettings;
import io.quorate.spark.value.Times;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// The options of one read or write (docs/spark.md). A null stands for an option that is not given.
public record Options(
        ClientSettings client,
        Keys keys,
        String keyColumn,
        @Nullable RowKind row,
        @Nullable String batch,
        @Nullable Instant completeUpTo,
        Duration completeTimeout,
        @Nullable String eventTime,
        int sampleRows)
        implements Serializable {
    private static final List<String> NAMES = List.of(
            "address",
            "user",
            "password",
            "password-file",
            "tls",
            "tls-ca-cert-file",
            "tls-cert-file",
            "tls-key-file",
            "table",
            "keys",
            "key-column",
            "row",
            "batch",
            "complete-up-to",
            "complete-timeout",
            "event-time",
            "sample-rows");
    private static final List<String> OF_READS = List.of("complete-up-to", "complete-timeout", "sample-rows");
    private static final Pattern DURATION = Pattern.compile("(\\d{1,6}) ?(ms|s|m|h)");

    /// Reads options whose names are in lower case.
    ///
    /// @throws IllegalArgumentException if an option is unknown, malformed or missing, or contradicts another
    public static Options of(Map<String, String> given) {
        // Spark's catalog passes the options of a table under this prefix.
        check(
                !given.containsKey("option.address"),
                "CREATE TABLE is not supported: use CREATE TEMPORARY VIEW ... USING quorate");
        given.forEach((name, value) -> {
            check(NAMES.contains(name), "unknown option '" + name + "' (known: " + String.join(", ", NAMES) + ")");
            check(value != null && !value.isEmpty(), "option '" + name + "' is empty");
        });
        String completeUpTo = given.get("complete-up-to");
        String sampleRows = given.getOrDefault("sample-rows", "1000");
        check(sampleRows.matches("[1-9]\\d{0,8}"), "sample-rows: '" + sampleRows + "' (must be from 1 to 999999999)");
        check(
                completeUpTo != null || !given.containsKey("complete-timeout"),
                "option 'complete-timeout' is given without 'complete-up-to'");
        var options = new Options(
                client(given),
                keys(given.get("table"), given.get("keys")),
                given.getOrDefault("key-column", Names.KEY),
                row(given.get("row")),
                given.get("batch"),
                completeUpTo == null ? null : time(completeUpTo),
                duration(given.getOrDefault("complete-timeout", "60s")),
                given.get("event-time"),
                Integer.parseInt(sampleRows));
        check(
                !options.keyColumn.equals(options.eventTime),
                "options 'key-column' and 'event-time' name the same column");
        check(
                options.batch == null || options.row != RowKind.STREAM,
                "option 'batch' contradicts row=stream: entries of a stream cannot be replaced");
        return options;
    }

    /// As [#of], for a read.
    public static Options ofRead(Map<String, String> given) {
        Options options = of(given);
        check(
                !Names.ID.equals(options.eventTime) || options.row == null || options.row == RowKind.STREAM,
                "event-time=" + Names.ID + " is the id of a stream entry, and contradicts row=" + options.row);
        return options;
    }

    /// As [#of], for a read with a given schema.
    public static Options ofRead(Map<String, String> given, StructType schema) {
        Options options = ofRead(given);
        check(!given.containsKey("sample-rows"), "option 'sample-rows' contradicts a given schema");
        String eventTime = options.eventTime;
        if (eventTime != null && !eventTime.equals(Names.ID) && options.completeUpTo == null) {
            check(
                    schema.getFieldIndex(eventTime).isDefined()
                            && schema.apply(eventTime).dataType().equals(DataTypes.TimestampType),
                    "event-time: the given schema has no timestamp column '" + eventTime + "'");
        }
        return options;
    }

    /// As [#of], for a write.
    public static Options ofWrite(Map<String, String> given) {
        Options options = of(given);
        for (String name : OF_READS) check(!given.containsKey(name), "option '" + name + "' is for reads only");
        boolean isStream = options.row == RowKind.STREAM;
        check(options.eventTime == null || isStream, "option 'event-time' of a write needs row=stream");
        Keys keys = options.keys;
        if (isStream && keys.rest().isEmpty()) {
            check(!given.containsKey("key-column"), "option 'key-column' contradicts " + keys + ", one stream");
        } else {
            check(
                    keys.isPrefix() && !keys.start().isEmpty(),
                    "cannot write to " + keys + ": name a table other than default, or a prefix such as keys=report:*");
        }
        return options;
    }

    private static ClientSettings client(Map<String, String> given) {
        String address = given.get("address");
        if (address == null) throw new IllegalArgumentException("option 'address' is missing (such as 127.0.0.1:7001)");
        // The connector repeats its writes itself, and its reads name their positions.
        ClientSettings plain = ClientSettings.of(address).withOnce(false).withSession(false);
        return withTls(withLogin(plain, given), given);
    }

    private static ClientSettings withLogin(ClientSettings settings, Map<String, String> given) {
        String file = given.get("password-file");
        if (file == null) return settings.withLogin(given.get("user"), given.get("password"));
        check(!given.containsKey("password"), "options 'password' and 'password-file' contradict each other");
        return settings.withPasswordFile(given.get("user"), Path.of(file));
    }

    /// The driver reads the files, and tasks get their content.
    private static ClientSettings withTls(ClientSettings settings, Map<String, String> given) {
        String authority = given.get("tls-ca-cert-file");
        String certificate = given.get("tls-cert-file");
        String key = given.get("tls-key-file");
        check((certificate == null) == (key == null), "options 'tls-cert-file' and 'tls-key-file' need each other");
        boolean hasFiles = authority != null || certificate != null;
        String tls = given.getOrDefault("tls", Boolean.toString(hasFiles)).toLowerCase(Locale.ROOT);
        check(List.of("true", "yes", "false", "no").contains(tls), "tls: '" + tls + "' (must be true or false)");
        boolean usesTls = tls.equals("true") || tls.equals("yes");
        check(usesTls || !hasFiles, "tls=" + tls + " contradicts the options with certificates");
        ClientSettings secure = settings.withTls(usesTls);
        if (authority != null) secure = secure.withAuthority(Path.of(authority));
        return certificate == null || key == null ? secure : secure.withCertificate(Path.of(certificate), Path.of(key));
    }

    private static Keys keys(@Nullable String table, @Nullable String pattern) {
        check(table == null || pattern == null, "options 'table' and 'keys' contradict each other: give one");
        if (table != null) return Keys.ofTable(table);
        if (pattern != null) return Keys.ofPattern(pattern);
        throw new IllegalArgumentException("option 'table' or 'keys' is missing");
    }

    private static @Nullable RowKind row(@Nullable String word) {
        if (word == null) return null;
        return Arrays.stream(RowKind.values())
                .filter(kind -> kind.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("row: '" + word + "' (must be hash, json or stream)"));
    }

    private static Instant time(String text) {
        try {
            Instant time = Times.iso(text);
            Times.micros(time);
            return time;
        } catch (DateTimeException | ArithmeticException malformed) {
            throw new IllegalArgumentException(
                    "complete-up-to: '" + text + "' (must be an ISO time, such as 2026-12-20T00:00Z)", malformed);
        }
    }

    private static Duration duration(String text) {
        Matcher parts = DURATION.matcher(text);
        check(parts.matches(), "complete-timeout: '" + text + "' (must be a number with ms, s, m or h)");
        long number = Long.parseLong(parts.group(1));
        return switch (parts.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            default -> Duration.ofHours(number);
        };
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) throw new IllegalArgumentException(otherwise);
    }
}
