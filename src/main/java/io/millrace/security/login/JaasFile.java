package io.millrace.security.login;

import io.millrace.common.FileErrorMessages;
import io.millrace.common.Secret;
import io.millrace.common.text.Utf8Transcoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Kafka broker's static JAAS file. It applies to the mechanisms for which a listener has no {@code sasl.jaas.config}.
 * Immutable.
 */
public record JaasFile(String location, Map<String, List<JaasModule>> sections) {
    /** The system property that names the file. */
    public static final String PROPERTY = "java.security.auth.login.config";

    public static final JaasFile NONE = new JaasFile("", Map.of());

    private static final String SERVER = "KafkaServer";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^}]+)}");

    public JaasFile {
        sections = Map.copyOf(sections);
    }

    /**
     * Reads the file that the system properties name, and replaces references such as <code>${user.home}</code>.
     *
     * @throws IllegalArgumentException with a user-facing message if the file is unreadable or malformed
     */
    public static JaasFile of(Properties system) {
        // The JDK also accepts a file URL, and a leading = that excludes its other sources.
        String location = system.getProperty(PROPERTY, "").replaceFirst("^=?(file:(//)?)?", "");
        if (location.isEmpty()) {
            return NONE;
        }
        try {
            Map<String, List<JaasModule>> sections = JaasParser.sections(read(Path.of(location)));
            sections.values().forEach(modules -> modules.replaceAll(module -> expanded(module, system)));
            return new JaasFile(location, sections);
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "Cannot read the JAAS file %s (%s): %s."
                            .formatted(location, PROPERTY, FileErrorMessages.describe(unreadable)),
                    unreadable);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "Invalid JAAS file %s (%s): %s.".formatted(location, PROPERTY, malformed.getMessage()), malformed);
        }
    }

    private static String read(Path file) throws IOException {
        Utf8Transcoder transcoder = Utf8Transcoder.ofText(Optional.empty());
        return new String(transcoder.next(Files.readAllBytes(file)), StandardCharsets.UTF_8)
                + new String(transcoder.end(), StandardCharsets.UTF_8);
    }

    private static JaasModule expanded(JaasModule module, Properties system) {
        Map<String, String> options = new HashMap<>(module.options());
        options.replaceAll((name, value) -> REFERENCE
                .matcher(value)
                .replaceAll(found -> Matcher.quoteReplacement(system.getProperty(found.group(1), found.group()))));
        return new JaasModule(module.className(), options);
    }

    /** Returns the login modules of the listener's own section, or else those of {@code KafkaServer}. */
    public List<JaasModule> modules(String listener) {
        return sections.getOrDefault(
                listener.toLowerCase(Locale.ROOT) + "." + SERVER, sections.getOrDefault(SERVER, List.of()));
    }

    /** Returns the passwords of a listener's SASL/PLAIN users, by user name. */
    public Map<String, Secret> plainUsers(String listener) {
        return modules(listener).stream()
                .filter(module -> module.className().endsWith(".PlainLoginModule"))
                .findFirst()
                .map(JaasUsers::of)
                .orElse(Map.of());
    }
}
