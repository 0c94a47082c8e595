package io.millrace.feature.mirror.cli;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Name patterns in which {@code *} matches any characters. Immutable. */
final class NamePatterns {
    private final List<Pattern> patterns;

    NamePatterns(List<String> names) {
        patterns = names.stream()
                .map(name ->
                        Stream.of(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                .map(Pattern::compile)
                .toList();
    }

    boolean matches(String name) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }
}
