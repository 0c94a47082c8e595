package io.millrace.http.console;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All console files, held in memory. Names are looked up in a map and never on disk, which rules out path traversal.
 * Immutable.
 */
final class ConsoleFiles {
    private static final String PAGE = "index.html";

    private final String version;
    private final ConsoleFile page;
    private final Map<String, ConsoleFile> files;

    private ConsoleFiles(String version, ConsoleFile page, Map<String, ConsoleFile> files) {
        this.version = version;
        this.page = page;
        this.files = Map.copyOf(files);
    }

    /**
     * Returns a version that changes with the content of any file. It is part of every file's URL, so that browsers can
     * cache files indefinitely.
     */
    String version() {
        return version;
    }

    /** Returns the single page, which renders according to its URL. */
    ConsoleFile page() {
        return page;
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
        return new ConsoleFiles(version, page(template, version, files), files);
    }

    /**
     * Lists all modules in the page head, because a browser would otherwise discover and load the imports sequentially.
     */
    private static ConsoleFile page(byte[] template, String version, Map<String, ConsoleFile> files) {
        String assets = ConsoleRoutes.ASSETS + version;
        String preload = files.keySet().stream()
                .filter(name -> name.endsWith(".js"))
                .map(name -> "<link rel=\"modulepreload\" href=\"" + assets + "/" + name + "\">")
                .collect(Collectors.joining("\n"));
        String text = new String(template, StandardCharsets.UTF_8)
                .replace("{{assets}}", assets)
                .replace("{{preload}}", preload);
        return ConsoleFile.of(PAGE, text.getBytes(StandardCharsets.UTF_8));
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
