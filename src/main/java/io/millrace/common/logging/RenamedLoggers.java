package io.millrace.common.logging;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The logger names of version 0.1, whose packages and classes have since been renamed. Scripts that set a level by an
 * old name keep working. Immutable.
 */
final class RenamedLoggers {
    private static final String RESOURCE = "renamed-loggers.properties";
    private static final String PREFIX = "io.millrace.";

    private final Map<String, List<String>> currentNames = new TreeMap<>();

    RenamedLoggers() {
        Properties renames = new Properties();
        try (InputStream in = RenamedLoggers.class.getResourceAsStream(RESOURCE)) {
            renames.load(Objects.requireNonNull(in, "The jar does not contain " + RESOURCE));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + RESOURCE + " from the jar", e);
        }
        for (String old : renames.stringPropertyNames()) {
            currentNames.put(
                    PREFIX + old,
                    Stream.of(renames.getProperty(old).split(" ", -1))
                            .map(name -> PREFIX + name)
                            .toList());
        }
    }

    Set<String> oldNames() {
        return Collections.unmodifiableSet(currentNames.keySet());
    }

    /** Returns the loggers that replace an old one: several if its package was split, and none for any other name. */
    List<String> currentNames(String oldName) {
        return currentNames.getOrDefault(oldName, List.of());
    }
}
