package io.quorate.jobs.standard;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import scala.Tuple2;

/// The dependencies in a package index of Debian (Debian Policy, sections 5.1 and 7.1).
final class PackageIndex {
    private static final Pattern FIELD = Pattern.compile("(?i)(Package|Depends|Pre-Depends):(.*)");
    /// A name at the start of a dependency or of an alternative; a version or an architecture may follow.
    private static final Pattern NAME = Pattern.compile("(?:^|[,|])\\s*+([^\\s,|(:\\[<]+)");

    private PackageIndex() {}

    /// Each package of an index, with the names that it depends on. Alternatives are included.
    ///
    /// The list of one index is held in memory: all of Debian takes some 30 MB.
    static Iterator<Tuple2<String, List<String>>> read(Iterator<String> lines) {
        List<Tuple2<String, List<String>>> packages = new ArrayList<>();
        String name = "";
        var depends = new StringBuilder();
        boolean isInDepends = false;
        for (boolean isAtEnd = false; !isAtEnd; ) {
            isAtEnd = !lines.hasNext();
            String line = isAtEnd ? "" : lines.next();
            Matcher field = FIELD.matcher(line);
            if (line.isBlank()) {
                List<String> needed = NAME.matcher(depends)
                        .results()
                        .map(each -> each.group(1))
                        .toList();
                if (!name.isEmpty()) packages.add(new Tuple2<>(name, needed));
                name = "";
                depends.setLength(0);
                isInDepends = false;
            } else if (Character.isWhitespace(line.charAt(0))) {
                if (isInDepends) depends.append(line);
            } else {
                boolean isKnown = field.matches();
                isInDepends = isKnown && !field.group(1).equalsIgnoreCase("Package");
                if (isInDepends) depends.append(',').append(field.group(2));
                else if (isKnown) name = field.group(2).strip();
            }
        }
        return packages.iterator();
    }
}
