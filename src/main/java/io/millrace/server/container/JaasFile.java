package io.millrace.server.container;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.Listener;
import io.millrace.common.config.key.PortKeys;
import io.millrace.metadata.BrokerRegistration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Turns the {@code KafkaServer} sections of a JAAS file into {@code sasl.jaas.config} values. Confined to the startup thread. */
record JaasFile(Path file, Settings settings) {
    private static final String SECTION = "KafkaServer";
    private static final String KEY = "sasl.jaas.config";
    private static final Pattern LINE = Pattern.compile("Line (\\d+)");
    private static final Map<String, String> MECHANISMS = Map.of(
            "org.apache.kafka.common.security.plain.PlainLoginModule", "plain",
            "org.apache.kafka.common.security.scram.ScramLoginModule", "scram-sha-256",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule", "oauthbearer",
            "com.sun.security.auth.module.Krb5LoginModule", "gssapi");

    /** Configures every SASL listener. As in Kafka, a config takes precedence over the file. */
    void applyTo(BrokerConfig config) throws ConfigException {
        for (Listener listener : config.listeners()) {
            if (config.protocol(listener).usesSasl() && !listener.name().equals(BrokerRegistration.CONTROLLER_ONLY)) {
                applyTo(listener);
            }
        }
    }

    private void applyTo(Listener listener) throws ConfigException {
        String prefix = PortKeys.prefix(listener.name());
        String own = listener.name().toLowerCase(Locale.ROOT) + "." + SECTION;
        Configuration sections = parse();
        Optional<AppConfigurationEntry[]> section = Optional.ofNullable(sections.getAppConfigurationEntry(own))
                .or(() -> Optional.ofNullable(sections.getAppConfigurationEntry(SECTION)));
        if (section.isEmpty() && !hasConfig(prefix)) {
            throw new ConfigException(
                    "The JAAS file " + file + " has no section " + SECTION + " or " + own + " for the listener "
                            + listener.name() + ". Add one, and save the file as UTF-8 without a byte order mark.");
        }
        for (AppConfigurationEntry module : section.map(List::of).orElse(List.of())) {
            String mechanism = MECHANISMS.get(module.getLoginModuleName());
            if (mechanism == null) {
                throw new ConfigException(
                        "The JAAS file " + file + " uses the login module " + module.getLoginModuleName()
                                + ", which is not supported. Use Kafka's modules for PLAIN, SCRAM or OAUTHBEARER, or Krb5LoginModule.");
            }
            // The SCRAM and OAUTHBEARER modules hold only the credentials with which Kafka connects to other brokers.
            if ((mechanism.equals("plain") || mechanism.equals("gssapi")) && !settings.has(prefix + KEY)) {
                settings.setIfAbsent(prefix + mechanism + "." + KEY, render(module), "file " + file);
            }
        }
    }

    private boolean hasConfig(String prefix) {
        return Stream.of("", "plain.", "scram-sha-256.", "scram-sha-512.", "oauthbearer.", "gssapi.")
                .anyMatch(mechanism -> settings.has(prefix + mechanism + KEY));
    }

    private Configuration parse() throws ConfigException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new ConfigException(
                    "Cannot read the JAAS file " + file + ", which java.security.auth.login.config names."
                            + " Mount it, and make it readable for the container's user.");
        }
        try {
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        } catch (NoSuchAlgorithmException malformed) {
            // The parser's message quotes the file and can contain a password, so only its line number is kept.
            Matcher line = LINE.matcher(String.valueOf(malformed.getCause()));
            throw new ConfigException(
                    "The JAAS file " + file + " has a syntax error" + (line.find() ? " in line " + line.group(1) : "")
                            + ". Check the quotes and semicolons, and save the file as UTF-8 without a byte order mark.");
        }
    }

    private static String render(AppConfigurationEntry module) {
        StringBuilder text = new StringBuilder(module.getLoginModuleName()).append(" required");
        new TreeMap<>(module.getOptions())
                .forEach((name, value) -> text.append(' ')
                        .append(name.matches("[\\w.-]+") ? name : quote(name))
                        .append('=')
                        .append(quote(String.valueOf(value))));
        return text.append(';').toString();
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
