package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The documents of the repository: every link between them leads somewhere, and every page can be reached.
class DocumentLinksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path README = ROOT.resolve("README.md");

    /// A link to a file of the repository, with or without a heading of it: `](docs/guides/clients.md#time-outs)`.
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");

    /// The path of a document in the sources: `docs/guides/guarantees.md`.
    private static final Pattern MENTION = Pattern.compile("\\bdocs/[\\w/-]+\\.md\\b");

    /// A class of the code, perhaps with its package and a method, or a rule: `shard.Requests`, `PROMISE_IS_SYNCED`.
    private static final Pattern CODE_NAME =
            Pattern.compile("`(?:[a-z]+\\.)*([A-Z][a-z]\\w*)(?:#\\w+)?`|`([A-Z]+(?:_[A-Z]+){2,})`");

    private static final Pattern DECLARED = Pattern.compile("\\b(?:class|record|interface|enum) ([A-Z]\\w*)");

    private static final List<String> MODULES = List.of(
            "base",
            "commands",
            "replication",
            "core",
            "storage",
            "verify",
            "sim",
            "server",
            "bench",
            "doctor",
            "client",
            "spark",
            "cli",
            "tools",
            "jobs");

    private record Link(Path from, Path to, String heading) {}

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        List<Link> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (Link link : links(page)) {
                boolean isWhole = Files.exists(link.to())
                        && (link.heading().isEmpty() || headings(link.to()).contains(link.heading()));
                if (!isWhole) broken.add(link);
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageIsReachedFromTheReadme() throws IOException {
        Set<Path> reached = new LinkedHashSet<>(Set.of(README));
        var next = new ArrayDeque<>(reached);
        while (!next.isEmpty()) {
            for (Link link : links(next.remove())) {
                if (link.to().toString().endsWith(".md") && reached.add(link.to())) next.add(link.to());
            }
        }
        assertThat(reached).containsAll(pages());
    }

    @Test
    void everyPageThatTheSourcesNameIsThere() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path source : sources()) {
            MENTION.matcher(Files.readString(source))
                    .results()
                    .filter(mention -> !Files.exists(ROOT.resolve(mention.group())))
                    .forEach(mention -> missing.add(source + ": " + mention.group()));
        }
        assertThat(missing).isEmpty();
    }

    /// Decisions are left out: they also name what was tried.
    @Test
    void everyClassAndRuleThatThePagesAboutTheCodeNameIsThere() throws IOException {
        Set<String> known = new TreeSet<>();
        for (Rule rule : Rule.values()) known.add(rule.name());
        for (Path source : sources()) {
            DECLARED.matcher(Files.readString(source)).results().forEach(declared -> known.add(declared.group(1)));
        }
        List<String> unknown = new ArrayList<>();
        for (Path page : filesUnder(ROOT.resolve("docs/internals"), ".md")) {
            if (page.startsWith(ROOT.resolve("docs/internals/decisions"))) continue;
            CODE_NAME
                    .matcher(Files.readString(page))
                    .results()
                    .map(name -> name.group(1) == null ? name.group(2) : name.group(1))
                    .filter(name -> !known.contains(name))
                    .forEach(name -> unknown.add(ROOT.relativize(page) + ": " + name));
        }
        assertThat(unknown).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : MODULES)
            sources.addAll(filesUnder(ROOT.resolve(module).resolve("src"), ".java"));
        return sources;
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(README, ROOT.resolve("CHANGELOG.md")));
        pages.addAll(filesUnder(ROOT.resolve("docs"), ".md"));
        pages.addAll(filesUnder(ROOT.resolve("examples"), ".md"));
        assertThat(pages).hasSizeGreaterThan(10);
        return pages;
    }

    private static List<Path> filesUnder(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }

    private static List<Link> links(Path page) throws IOException {
        return LINK.matcher(Files.readString(page))
                .results()
                .map(link -> new Link(
                        page,
                        link.group(1).isEmpty()
                                ? page
                                : page.resolveSibling(link.group(1)).normalize(),
                        link.group(2) == null ? "" : link.group(2)))
                .toList();
    }

    /// The anchors that GitHub gives to a page's headings: lower case, hyphens for spaces, other punctuation left out.
    private static List<String> headings(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
