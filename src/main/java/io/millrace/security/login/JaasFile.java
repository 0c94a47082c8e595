package io.millrace.security.login;

import io.millrace.common.Secret;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.common.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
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
    private static final Set<String> SUPPORTED_MODULES = Set.of(
            "org.apache.kafka.common.security.plain.PlainLoginModule",
            "org.apache.kafka.common.security.scram.ScramLoginModule",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule",
            JaasModule.KERBEROS);
    private static final char UNDECODABLE = '\uFFFD';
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
            Map<String, List<JaasModule>> sections =
                    JaasParser.sections(TextFile.decodeLeniently(Files.readAllBytes(Path.of(location))));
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

    private static JaasModule expanded(JaasModule module, Properties system) {
        Map<String, String> options = new HashMap<>(module.options());
        options.replaceAll((name, value) -> REFERENCE
                .matcher(value)
                .replaceAll(found -> Matcher.quoteReplacement(system.getProperty(found.group(1), found.group()))));
        return new JaasModule(module.className(), options);
    }

    /** Returns the login modules of the listener's own section, or else those of {@code KafkaServer}. */
    public List<JaasModule> modules(String listener) {
        return sections.getOrDefault(ownSection(listener), sections.getOrDefault(SERVER, List.of()));
    }

    private static String ownSection(String listener) {
        return listener.toLowerCase(Locale.ROOT) + "." + SERVER;
    }

    /**
     * Checks that the listener would authenticate its clients as the file intends.
     *
     * @param hasConfig whether the listener has a {@code sasl.jaas.config}, and so needs no section
     * @throws IllegalArgumentException with a user-facing message if it would not
     */
    public void requireUsable(String listener, boolean hasConfig) {
        if (!hasConfig && modules(listener).isEmpty()) {
            throw new IllegalArgumentException(
                    "The JAAS file %s has no section %s or %s with a login module for the listener %s. Add one."
                            .formatted(location, SERVER, ownSection(listener), listener));
        }
        for (JaasModule module : modules(listener)) {
            if (!SUPPORTED_MODULES.contains(module.className())) {
                throw new IllegalArgumentException(
                        "The JAAS file " + location + " uses the login module " + module.className()
                                + ", which is not supported. Use Kafka's modules for PLAIN, SCRAM or OAUTHBEARER, or Krb5LoginModule.");
            }
            if (module.options().toString().indexOf(UNDECODABLE) >= 0) {
                throw new IllegalArgumentException("The JAAS file " + location
                        + " has an option that is not valid UTF-8. Save the file as UTF-8.");
            }
        }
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
