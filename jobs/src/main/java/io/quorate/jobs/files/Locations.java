package io.quorate.jobs.files;

import java.io.File;
import java.io.IOException;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocalFileSystem;
import org.apache.hadoop.fs.Path;

/// Names of files, in Hadoop's terms.
final class Locations {
    private Locations() {}

    /// The path of a local file, or of a URL such as `hdfs://host/folder`.
    static Path of(String name) {
        return name.contains("://") ? new Path(name) : new Path("file", null, new File(name).getAbsolutePath());
    }

    /// The file system of a path. The local one is used without Hadoop's `.crc` files.
    static FileSystem fileSystem(Path path, Configuration hadoop) throws IOException {
        FileSystem system = path.getFileSystem(hadoop);
        return system instanceof LocalFileSystem local ? local.getRawFileSystem() : system;
    }

    /// True for files that hold no data, such as `_SUCCESS` and `.DS_Store`.
    static boolean isHidden(Path path) {
        String name = path.getName();
        return name.startsWith(".") || name.startsWith("_") && !name.contains("=");
    }

    /// The folder in front of the first wildcard of a pattern.
    static Path base(Path pattern) {
        Path base = pattern;
        for (Path at = pattern; at.getParent() != null; at = at.getParent()) {
            if (at.getName().matches(".*[*?\\[{].*")) base = at.getParent();
        }
        return base;
    }

    /// A pattern that matches only this path: Spark takes every path for a pattern.
    static String escaped(Path path) {
        return path.toString().replaceAll("[*?\\[\\]{}\\\\]", "\\\\$0");
    }
}
