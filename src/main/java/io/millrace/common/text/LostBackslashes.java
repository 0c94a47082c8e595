package io.millrace.common.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Paths in a properties file that are written with single backslashes, as Windows shows them: Java takes each of these for the beginning of an
 * escape, and {@code C:\data} for {@code C:data}. Stateless.
 */
public final class LostBackslashes {
    private static final Pattern PATH_KEY = Pattern.compile("(.*\\.)?(dirs?|location|file)");
    /** Not doubled, and in front of what has no need of one. */
    private static final Pattern SINGLE =
            Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\(?!u[0-9a-fA-F]{4})[\\p{L}\\p{N}_.-]");

    private LostBackslashes() {}

    /** What is read in place of these paths, and how to write them, as a sentence; empty when there are none. */
    public static Optional<String> remark(Path file) throws IOException {
        Map<String, String> read = PropertiesFile.read(file);
        Map<String, String> changed = new TreeMap<>();
        PropertiesFile.readVerbatim(file).forEach((name, written) -> {
            if (PATH_KEY.matcher(name).matches() && SINGLE.matcher(written).find()) {
                changed.put(name, Objects.requireNonNullElse(read.get(name), ""));
            }
        });
        String paths = changed.entrySet().stream()
                .map(entry -> entry.getKey() + " is read as '" + entry.getValue() + "'")
                .collect(Collectors.joining(", "));
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of("Unescaped backslashes are dropped in " + file + ": " + paths
                        + ". Use double backslashes or forward slashes: C:\\\\data or C:/data.");
    }
}
