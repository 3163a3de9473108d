package io.quorate.jobs.query;

import io.quorate.jobs.files.FileOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of a job that reads tables and files.
public final class SourceOptions {
    @Mixin
    StoreOptions store = new StoreOptions();

    @Option(
            names = "--complete-up-to",
            paramLabel = "TIME",
            description = "Wait until the tables are complete up to this time, such as 2026-12-20T00:00Z.")
    @Nullable
    String completeUpTo;

    @Option(
            names = "--option",
            paramLabel = "KEY=VALUE",
            description = "An option of the connector for reading tables, such as event-time=at; may be repeated.")
    Map<String, String> reading = new LinkedHashMap<>();

    @Mixin
    FileOptions files = new FileOptions();
}
