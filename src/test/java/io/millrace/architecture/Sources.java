package io.millrace.architecture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The project's source files, for the rules that bytecode cannot show. */
final class Sources {
    static final Path MAIN = Path.of("src/main/java/io/millrace");
    static final Path TEST = Path.of("src/test/java/io/millrace");

    private Sources() {}

    /** Returns the text of every Java file under {@code root}, by its class name relative to io.millrace. */
    static SortedMap<String, String> read(Path root) throws IOException {
        SortedMap<String, String> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(found -> found.toString().endsWith(".java")).toList()) {
                String name = root.relativize(file).toString().replace(File.separatorChar, '.');
                sources.put(name.substring(0, name.length() - ".java".length()), Files.readString(file));
            }
        }
        return sources;
    }

    /** Returns each package-info of the main code as one line, by the package's name relative to io.millrace. */
    static SortedMap<String, String> packageComments() throws IOException {
        SortedMap<String, String> comments = new TreeMap<>();
        read(MAIN).forEach((name, text) -> {
            if (name.endsWith(".package-info")) {
                comments.put(packageOf(name), text.replaceAll("\\s+\\*(?!/)\\s*", " "));
            }
        });
        return comments;
    }

    static String packageOf(String className) {
        return className.substring(0, Math.max(0, className.lastIndexOf('.')));
    }

    /** Prefixes package patterns with io.millrace. The empty pattern is the root package. */
    static String[] ours(String... patterns) {
        return Arrays.stream(patterns)
                .map(name -> name.isEmpty() ? "io.millrace" : "io.millrace." + name)
                .toArray(String[]::new);
    }
}
