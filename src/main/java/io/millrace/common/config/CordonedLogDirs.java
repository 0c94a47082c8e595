package io.millrace.common.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The value of {@code cordoned.log.dirs} (KIP-1066), resolved against {@code log.dirs}. Immutable. A directory may be
 * given by a relative or an absolute path in either config.
 */
public record CordonedLogDirs(List<String> entries, List<Path> logDirs) {
    public static final String KEY = "cordoned.log.dirs";

    /** The entry that stands for all log directories. */
    public static final String ALL = "*";

    public CordonedLogDirs {
        entries = List.copyOf(entries);
        logDirs = logDirs.stream().map(CordonedLogDirs::absolute).toList();
    }

    /** Returns the absolute paths. An entry that is no longer in {@code log.dirs} is ignored. */
    public Set<Path> paths() {
        return logDirs.stream()
                .filter(dir -> entries.stream().anyMatch(entry -> entry.equals(ALL) || names(entry, dir)))
                .collect(Collectors.toUnmodifiableSet());
    }

    public boolean coversBroker() {
        return paths().containsAll(logDirs);
    }

    public Optional<String> validationError() {
        if (entries.equals(List.of(ALL))) {
            return Optional.empty();
        }
        return entries.stream()
                .filter(entry -> logDirs.stream().noneMatch(dir -> names(entry, dir)))
                .findFirst()
                .map(entry ->
                        "Invalid value for %s: '%s' is not in log.dirs %s. List directories of log.dirs, or only * for all."
                                .formatted(KEY, entry, logDirs));
    }

    private static boolean names(String entry, Path dir) {
        try {
            return !entry.isEmpty() && absolute(Path.of(entry)).equals(dir);
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
