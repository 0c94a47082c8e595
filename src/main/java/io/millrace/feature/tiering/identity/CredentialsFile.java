package io.millrace.feature.tiering.identity;

import io.millrace.common.text.TextFile;
import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses an AWS shared credentials file: profile names in brackets, each followed by key-value pairs. Stateless. */
final class CredentialsFile {
    private static final String DEFAULT = "default";

    private static final Pattern QUOTED_VALUE = Pattern.compile("(([\"']).*?\\2)(\\h+[#;].*)?");

    private CredentialsFile() {}

    /**
     * Returns the values of one profile, keyed by upper-case name. Uses the requested profile if one is given;
     * otherwise the only profile in the file, or {@code default}.
     *
     * @throws IOException with a user-facing message fragment
     */
    static Map<String, String> read(Path file, Optional<String> wanted) throws IOException {
        Map<String, Map<String, String>> profiles = profiles(TextFile.decodeLeniently(Files.readAllBytes(file)));
        String name = wanted.orElse(
                profiles.size() == 1 ? profiles.keySet().iterator().next() : DEFAULT);
        Map<String, String> fields = profiles.getOrDefault(name, Map.of());
        if (!fields.containsKey(CredentialValue.ACCESS_KEY) || !fields.containsKey(CredentialValue.SECRET_KEY)) {
            throw new IOException("it has no profile [" + name + "] with aws_access_key_id and aws_secret_access_key"
                    + (profiles.size() > 1 ? "; set AWS_PROFILE to one of " + profiles.keySet() : ""));
        }
        return fields;
    }

    /**
     * Follows the AWS SDKs: repeated sections merge, the last duplicate key wins, a comment after a value needs whitespace
     * before it, and the indented lines below a key without a value belong to that key. The SDKs ignore
     * {@code [profile name]} in this file, so it counts only if there is no {@code [name]}.
     */
    private static Map<String, Map<String, String>> profiles(String text) throws IOException {
        Map<String, Map<String, String>> profiles = new TreeMap<>();
        Map<String, Map<String, String>> prefixed = new HashMap<>();
        String section = DEFAULT;
        int parentIndent = Integer.MAX_VALUE;
        for (String raw : text.lines().toList()) {
            String line = Whitespace.strip(Whitespace.strip(raw).replaceFirst("(^|\\h)[#;].*", ""));
            int indent = raw.length() - raw.stripLeading().length();
            String[] parts = line.split("=", 2);
            if (line.startsWith("[")) {
                if (!line.contains("]")) {
                    throw new IOException("a profile name lacks its closing bracket");
                }
                section = CredentialValue.unquote(line.substring(1, line.indexOf(']')));
                parentIndent = Integer.MAX_VALUE;
            } else if (parts.length == 2 && indent <= parentIndent) {
                String name = section.replaceFirst("^profile\\h+", "");
                (name.equals(section) ? profiles : prefixed)
                        .computeIfAbsent(name, first -> new HashMap<>())
                        .put(Whitespace.strip(parts[0]).toUpperCase(Locale.ROOT), value(raw));
                parentIndent = parts[1].isEmpty() ? indent : Integer.MAX_VALUE;
            }
        }
        prefixed.forEach(profiles::putIfAbsent);
        return profiles;
    }

    /** A secret of another vendor may start with a comment character. */
    private static String value(String line) {
        String value = Whitespace.strip(line.substring(line.indexOf('=') + 1));
        Matcher quoted = QUOTED_VALUE.matcher(value);
        return quoted.matches() ? quoted.group(1) : value.replaceFirst("\\h+[#;].*", "");
    }
}
