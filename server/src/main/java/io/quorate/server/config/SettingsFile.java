package io.quorate.server.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Reads a settings file in HOCON, with the files that it includes.
final class SettingsFile {
    /// A file with every setting and its explanation has 12 KiB.
    private static final int BYTES_MAX = 1 << 20;

    /// Files that are being read, the innermost last. A file must not include itself.
    private final Deque<Path> reading = new ArrayDeque<>();

    private final Consumer<UserLine> users;

    private SettingsFile(Consumer<UserLine> users) {
        this.users = users;
    }

    /// The values of a file by key, each as written in the file.
    ///
    /// @throws ConfigurationException if a file cannot be read, or a value would be read differently than it is
    ///     written
    static Map<String, String> read(Path file) {
        return read(file, _ -> {});
    }

    /// As [#read(Path)], and passes on the lines that declare users.
    static Map<String, String> read(Path file, Consumer<UserLine> users) {
        try {
            Config settings = new SettingsFile(users).parse(file).toConfig().resolve();
            var values = new LinkedHashMap<String, String>();
            gather("", settings.root(), values);
            return values;
        } catch (ConfigException wrong) {
            throw new ConfigurationException("config: " + wrong.getMessage());
        }
    }

    private ConfigObject parse(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        if (reading.contains(whole)) throw new ConfigurationException("config: " + file + " (includes itself)");
        reading.addLast(whole);
        var options = ConfigParseOptions.defaults()
                .setSyntax(ConfigSyntax.CONF)
                .setOriginDescription(file.toString())
                .setIncluder(new Including(whole));
        ConfigObject parsed = ConfigFactory.parseString(SettingsText.read(file.toString(), bytes(file), users), options)
                .root();
        reading.removeLast();
        return parsed;
    }

    static byte[] bytes(Path file) {
        if (Files.isDirectory(file)) {
            throw new ConfigurationException("config: " + file + " (is a folder; must be a file)");
        }
        try (InputStream input = Files.newInputStream(file)) {
            byte[] bytes = input.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new ConfigurationException("config: " + file + " (must be at most " + BYTES_MAX + " bytes)");
            }
            return bytes;
        } catch (IOException _) {
            throw new ConfigurationException("config: " + file + " (must be a readable file)");
        }
    }

    /// Adds the values below a path. `Config.entrySet` would skip null values, and so drop a password `null`.
    private static void gather(String path, ConfigObject object, Map<String, String> values) {
        for (Map.Entry<String, ConfigValue> entry : object.entrySet()) {
            String name = path + entry.getKey();
            ConfigValue value = entry.getValue();
            switch (value.valueType()) {
                case OBJECT -> gather(name + ".", (ConfigObject) value, values);
                case LIST -> values.put(name, list(name, (ConfigList) value));
                case NULL ->
                    throw new ConfigurationException(name
                            + ": null (is not a value: remove the line for the default, or write \"null\" for"
                            + " the word)");
                case STRING, NUMBER, BOOLEAN -> values.put(name, text(value));
            }
        }
    }

    private static String list(String name, ConfigList list) {
        if (list.stream().anyMatch(each -> each instanceof ConfigObject || each instanceof ConfigList)) {
            throw new ConfigurationException(name + ": a list with lists or objects in it (must be one value)");
        }
        return list.stream().map(SettingsFile::text).collect(Collectors.joining(","));
    }

    /// The value as written in the file: `00123` stays `00123`.
    private static String text(ConfigValue value) {
        return value.atKey("value").getString("value");
    }

    /// Resolves included files relative to the including file. A missing file is an error.
    private final class Including
            implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
        private final Path including;

        Including(Path including) {
            this.including = including;
        }

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            return parse(including.resolveSibling(name));
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File file) {
            return parse(including.resolveSibling(file.toPath()));
        }

        @Override
        public ConfigObject includeURL(ConfigIncludeContext context, URL address) {
            throw refused("url(...)");
        }

        @Override
        public ConfigObject includeResources(ConfigIncludeContext context, String name) {
            throw refused("classpath(...)");
        }

        private ConfigurationException refused(String kind) {
            return new ConfigurationException("config: " + including + " includes " + kind + " (must be a file)");
        }
    }
}
