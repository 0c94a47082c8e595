package io.millrace.http.console;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * All console files, held in memory. Names are looked up in a map and never on disk, which rules out path traversal.
 * Thread-safe because its only mutable state is a concurrent map.
 */
final class ConsoleFiles {
    private static final String PAGE = "index.html";

    private final String version;
    private final String template;
    private final Map<String, ConsoleFile> files;
    private final Map<String, ConsoleFile> pagesByRoot = new ConcurrentHashMap<>();

    private ConsoleFiles(String version, String template, Map<String, ConsoleFile> files) {
        this.version = version;
        this.template = template;
        this.files = Map.copyOf(files);
    }

    /**
     * Returns a version that changes with the content of any file. It is part of every file's URL, so that browsers can
     * cache files indefinitely.
     */
    String version() {
        return version;
    }

    /**
     * Returns the single page, which renders according to its URL.
     *
     * @param root the page's URL of the root, such as {@code ../}
     */
    ConsoleFile page(String root) {
        return pagesByRoot.computeIfAbsent(
                root,
                absent -> ConsoleFile.of(
                        PAGE,
                        template.replace("{{assets}}", root + ConsoleRoutes.ASSETS.substring(1) + version)
                                .getBytes(StandardCharsets.UTF_8)));
    }

    Optional<ConsoleFile> file(String name) {
        return Optional.ofNullable(files.get(name));
    }

    /** Reads and compresses all files. Blocks. */
    static ConsoleFiles load() throws IOException {
        SortedMap<String, byte[]> contents = new TreeMap<>(ConsoleResources.read());
        for (Map.Entry<String, String> library : BrowserLibraries.RESOURCES.entrySet()) {
            contents.put(library.getKey(), BrowserLibraries.served(library.getKey(), resource(library.getValue())));
        }
        byte[] template = contents.remove(PAGE);
        if (template == null) {
            throw new FileNotFoundException("the jar does not contain console/" + PAGE);
        }
        Map<String, ConsoleFile> files = new TreeMap<>();
        contents.forEach((name, content) -> files.put(name, ConsoleFile.of(name, content)));
        String version = Fingerprint.of(contents.values().toArray(byte[][]::new));
        return new ConsoleFiles(version, withPreloads(template, files), files);
    }

    /**
     * Lists all modules in the page head, because a browser would otherwise discover and load the imports sequentially.
     */
    private static String withPreloads(byte[] template, Map<String, ConsoleFile> files) {
        String preload = files.keySet().stream()
                .filter(name -> name.endsWith(".js"))
                .map(name -> "<link rel=\"modulepreload\" href=\"{{assets}}/" + name + "\">")
                .collect(Collectors.joining("\n"));
        return new String(template, StandardCharsets.UTF_8).replace("{{preload}}", preload);
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = ConsoleFiles.class.getClassLoader().getResourceAsStream(name)) {
            if (in == null) {
                throw new FileNotFoundException("the jar does not contain " + name);
            }
            return in.readAllBytes();
        }
    }
}
