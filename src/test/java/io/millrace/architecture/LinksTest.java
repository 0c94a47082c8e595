package io.millrace.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.MarkdownPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks the links between Markdown files, and the references to the manual in all other files. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinksTest {
    /** Other top-level directories can hold a developer's data. */
    private static final Set<String> DIRECTORIES =
            Set.of(".ci", "bin", "charts", "conf", "docker", "docs", "examples", "scripts", "src");

    private static final Set<String> GENERATED = Set.of("target", "node_modules", ".venv", ".pytest_cache");
    private static final Path TARBALL_README = Path.of("src/package/README.md");

    /** A page's path, with an optional quoted heading before it or an anchor after it. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?:['\"]([^'\"\n]+)['\"] in )?(?<![\\w/])(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");

    private final List<Path> files = new ArrayList<>();
    private final Map<Path, List<Link>> links = new HashMap<>();
    private final Map<Path, Set<String>> anchors = new HashMap<>();

    private record Link(Path source, Path target, String anchor) {
        static Link parse(Path source, String text) {
            String[] parts = text.split("#", 2);
            Path target = parts[0].isEmpty()
                    ? source
                    : source.resolveSibling(parts[0]).normalize();
            return new Link(source, target, parts.length == 2 ? parts[1] : "");
        }
    }

    @BeforeAll
    void readPages() throws IOException {
        collectFiles(Path.of(""));
        for (Path file : files) {
            if (file.toString().endsWith(".md")) {
                MarkdownPage page = MarkdownPage.read(file);
                anchors.put(file, page.anchors());
                links.put(
                        file,
                        page.relativeLinks().stream()
                                .map(text -> Link.parse(file, text))
                                .toList());
            }
        }
    }

    @Test
    void linksLeadToExistingFilesAndHeadings() {
        assertThat(links.values().stream().flatMap(List::stream))
                .isNotEmpty()
                .filteredOn(this::isBroken)
                .isEmpty();
    }

    @Test
    void otherFilesNameExistingPagesAndHeadings() throws IOException {
        List<Link> references = new ArrayList<>(references(TARBALL_README));
        for (Path file : files) {
            if (!links.containsKey(file) && !file.toString().endsWith(".zip")) {
                references.addAll(references(file));
            }
        }

        assertThat(references).isNotEmpty().filteredOn(this::isBroken).isEmpty();
    }

    @Test
    void everyPageIsReachableFromTheReadme() {
        Set<Path> unreached = new HashSet<>(links.keySet());

        visit(Path.of("README.md"), unreached);

        assertThat(unreached).containsExactly(TARBALL_README);
    }

    @Test
    void findsLinksAndHeadingsOnlyOutsideCode() {
        MarkdownPage page = new MarkdownPage("""
                # Kafka's `log_dir` in [0.4](a.md)
                [![image](b.png "Title")](c.md#d), [`code`](#e), `[span](no.md)`, [web](https://example.com)
                ```sh
                # A comment with a [link](no.md)
                ```
                ## Limits
                ## Limits
                [label]: f.md
                """);

        assertThat(page.relativeLinks()).containsExactly("a.md", "b.png", "c.md#d", "#e", "f.md");
        assertThat(page.anchors()).containsExactlyInAnyOrder("kafkas-log_dir-in-04", "limits", "limits-1");
    }

    private boolean isBroken(Link link) {
        return link.anchor().isEmpty()
                ? !Files.exists(link.target())
                : !anchors.getOrDefault(link.target(), Set.of()).contains(link.anchor());
    }

    private void visit(Path page, Set<Path> unreached) {
        if (unreached.remove(page)) {
            links.getOrDefault(page, List.of()).forEach(link -> visit(link.target(), unreached));
        }
    }

    private static List<Link> references(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1); // Also decodes binary files.
        if (!text.contains("docs/")) {
            return List.of();
        }
        return REFERENCE
                .matcher(text)
                .results()
                .map(found -> new Link(
                        file,
                        Path.of(found.group(2)),
                        found.group(1) != null
                                ? MarkdownPage.anchor(found.group(1))
                                : Objects.requireNonNullElse(found.group(3), "")))
                .toList();
    }

    private void collectFiles(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                boolean included = DIRECTORIES.contains(entry.getName(0).toString()) && !GENERATED.contains(name);
                if (included && Files.isDirectory(entry)) {
                    collectFiles(entry);
                } else if (Files.isRegularFile(entry) && (included || name.endsWith(".md"))) {
                    files.add(entry);
                }
            }
        }
    }
}
