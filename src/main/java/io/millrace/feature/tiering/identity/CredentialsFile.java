package io.millrace.feature.tiering.identity;

import io.millrace.common.text.Utf8Transcoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parses an AWS shared credentials file: profile names in brackets, each followed by key-value pairs. Stateless. */
final class CredentialsFile {
    private static final String DEFAULT = "default";

    private CredentialsFile() {}

    /**
     * Returns the values of one profile, keyed by upper-case name. Uses the requested profile if one is given;
     * otherwise the only profile in the file, or {@code default}.
     *
     * @throws IOException with a user-facing message fragment
     */
    static Map<String, String> read(Path file, Optional<String> wanted) throws IOException {
        Map<String, Map<String, String>> profiles = profiles(text(file));
        String name = wanted.orElse(
                profiles.size() == 1 ? profiles.keySet().iterator().next() : DEFAULT);
        Map<String, String> fields = profiles.getOrDefault(name, Map.of());
        if (!fields.containsKey("AWS_ACCESS_KEY_ID") || !fields.containsKey("AWS_SECRET_ACCESS_KEY")) {
            throw new IOException("it has no profile [" + name + "] with aws_access_key_id and aws_secret_access_key"
                    + (profiles.size() > 1 ? "; set AWS_PROFILE to one of " + profiles.keySet() : ""));
        }
        return fields;
    }

    private static String text(Path file) throws IOException {
        Utf8Transcoder stream = Utf8Transcoder.ofText(Optional.empty());
        return new String(stream.next(Files.readAllBytes(file)), StandardCharsets.UTF_8)
                + new String(stream.end(), StandardCharsets.UTF_8);
    }

    private static Map<String, Map<String, String>> profiles(String text) {
        Map<String, Map<String, String>> profiles = new TreeMap<>();
        String profile = DEFAULT;
        for (String line : text.lines().map(String::strip).toList()) {
            String[] parts = line.split("=", 2);
            if (line.startsWith("[") && line.contains("]")) {
                profile = line.substring(1, line.indexOf(']')).strip().replaceFirst("^profile\\s+", "");
            } else if (parts.length == 2 && !line.startsWith("#") && !line.startsWith(";")) {
                profiles.computeIfAbsent(profile, first -> new HashMap<>())
                        .putIfAbsent(parts[0].strip().toUpperCase(Locale.ROOT), parts[1].strip());
            }
        }
        return profiles;
    }
}
