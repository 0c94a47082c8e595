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
 * Detects Windows paths with unescaped backslashes in a properties file. Java treats each backslash as the start of an
 * escape, so {@code C:\data} is read as {@code C:data}. Stateless.
 */
public final class UnescapedPathCheck {
    private static final Pattern PATH_KEY = Pattern.compile("(.*\\.)?(dirs?|location|file)");
    /** A single backslash before a character that needs no escaping. */
    private static final Pattern SINGLE_BACKSLASH =
            Pattern.compile("(?<!\\\\)(\\\\\\\\)*\\\\(?!u[0-9a-fA-F]{4})[\\p{L}\\p{N}_.-]");

    private UnescapedPathCheck() {}

    /** Returns a message that shows how such paths are read and how to write them, or empty if the file has none. */
    public static Optional<String> warning(Path file) throws IOException {
        Map<String, String> read = PropertiesFile.read(file);
        Map<String, String> changed = new TreeMap<>();
        PropertiesFile.readVerbatim(file).forEach((name, written) -> {
            if (PATH_KEY.matcher(name).matches()
                    && SINGLE_BACKSLASH.matcher(written).find()) {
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
