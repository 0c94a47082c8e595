package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.KafkaKeys;
import io.millrace.common.text.NameSuggestions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the configs that have no effect prevent startup: those without which the broker is less secure, and
 * mistakes in files and options. Confined to the startup thread.
 *
 * @param assignments the effective assignment of every name
 * @param outOfUse whether a name is that of a TLS or authentication config that no port could use
 */
public record UnusedConfigs(Map<String, Assignment> assignments, Predicate<String> outOfUse) {
    /** What remains of {@code KAFKA_CFG_}, the prefix of Bitnami's image. */
    public static final String BITNAMI_PREFIX = "cfg.";

    private static final Pattern PORT_PREFIX = Pattern.compile(
            "^(listener\\.name\\.[^.]+\\.((plain|gssapi|oauthbearer|scram-sha-\\d+)\\.)?|http\\.(?=ssl\\.))");
    private static final Pattern SECURITY_KEY = Pattern.compile(
            "(ssl|sasl|oauth|authorizer|audit|connections\\.max\\.reauth|listener\\.security|cluster\\.(ca|tls)|http\\.(login|tls))\\b.*");
    private static final Pattern SECURITY_WORD =
            Pattern.compile("(?i)^http\\.|auth|encrypt|secur|\\b(acls?|audit|login|sasl|ssl|tls|rbac)\\b");
    private static final Pattern SECURED_PROTOCOL = Pattern.compile("(?i)SSL|SASL");
    private static final Pattern IDENTITY_MAPPING = Pattern.compile("\\b(\\w+):\\1\\b");
    private static final Pattern AUTHORIZER = Pattern.compile(".*kafka\\..*\\.(Standard|Acl)Authorizer");
    private static final Pattern CLIENT_AUTH = Pattern.compile("(listeners?\\..*|tls\\.)?client\\.auth");
    private static final Set<String> POLICIES =
            Set.of("create.topic.policy.class.name", "alter.config.policy.class.name");

    /** The restrictive values of switches that are permissive by default. */
    private static final Map<String, String> RESTRICTIONS =
            Map.of("http.read.only", "true", "delete.topic.enable", "false");

    /** Assumes that every security config can affect a port. */
    public UnusedConfigs(Map<String, Assignment> assignments) {
        this(assignments, name -> false);
    }

    public List<String> errors() {
        return Stream.concat(
                        unused().flatMap(unused -> error(unused).map(unused::locate).stream()),
                        assignments.values().stream()
                                .flatMap(given -> listenerError(given.name()).map(given::locate).stream()))
                .toList();
    }

    /** A key for a misspelled listener is valid, but leaves the intended listener with the default. */
    private Optional<String> listenerError(String name) {
        return ListenerKeyNames.intendedKey(name, valueOf("listeners"), valueOf("listener.security.protocol.map"))
                .filter(intended -> !assignments.containsKey(intended))
                .map(intended -> name + " applies to no listener. Did you mean " + intended
                        + "? Correct or remove it, because it affects security.");
    }

    private String valueOf(String name) {
        return Optional.ofNullable(assignments.get(name)).map(Assignment::value).orElse("");
    }

    /** Returns a warning about the unknown configs that do not prevent startup. It has no values. */
    public Optional<String> warning() {
        String names = unused().filter(unused -> (!isKafkaKey(unused) || isHarmlessTypo(unused))
                        && error(unused).isEmpty())
                .map(unused -> unused.name() + " (" + unused.origin() + hint(unused.name()) + ")")
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of("Ignoring unknown configs: " + names + ".");
    }

    /** Whether the configuration has a key that only Kafka uses. */
    public boolean isWrittenForKafka() {
        return assignments.values().stream()
                        .anyMatch(assignment -> assignment.name().equals("broker.id"))
                || unused().anyMatch(UnusedConfigs::isKafkaKey);
    }

    private Stream<Assignment> unused() {
        return assignments.entrySet().stream()
                .filter(entry -> ConfigTable.BROKER.find(entry.getKey()).isEmpty()
                        && !ConfigProviders.isProviderKey(entry.getKey()))
                .map(Map.Entry::getValue);
    }

    private static boolean isKafkaKey(Assignment unused) {
        return KafkaKeys.reason(unused.name()).isPresent();
    }

    private Optional<String> error(Assignment unused) {
        String name = unused.name();
        if (name.startsWith(BITNAMI_PREFIX)) {
            return bitnamiError(
                    name.substring(BITNAMI_PREFIX.length()), unused.value().strip());
        }
        if (POLICIES.contains(name) && !unused.value().isBlank()) {
            return Optional.of(
                    "Cannot enforce " + name
                            + ": Kafka plugin classes are not supported. Remove this config if the broker can run without the policy.");
        }
        Optional<String> intended = intendedKey(name).or(() -> missingProtection(unused));
        if (isHarmlessTypo(unused) || (intended.isEmpty() && outOfUse.test(name))) {
            return Optional.empty();
        }
        String message = intended.map(key -> "Unknown config key " + name + ". Did you mean " + key + "?")
                .orElseGet(() -> ConfigTable.BROKER.unknownKeyMessage(name));
        if (intended.filter(key -> protects(key, unused.value())).isPresent()) {
            return Optional.of(message + " Correct or remove it, because it affects security.");
        }
        if (isKafkaKey(unused) || unused.kind() == Assignment.Kind.SHARED) {
            return Optional.empty();
        }
        // Kafka passes unknown keys to its plugins, so its files can have any.
        boolean isOfPlugin = intended.isEmpty() && !SECURITY_WORD.matcher(name).find() && hasKafkaKey(unused.origin());
        return isOfPlugin ? Optional.empty() : Optional.of(message);
    }

    /** Recognizes by its value a protection that stays off because its name is wrong by more than a typo. */
    private Optional<String> missingProtection(Assignment unused) {
        String value = unused.value().strip();
        if (AUTHORIZER.matcher(value).matches()) {
            return Optional.of("authorizer.class.name").filter(key -> !assignments.containsKey(key));
        }
        return value.equalsIgnoreCase("required")
                        && CLIENT_AUTH.matcher(unused.name()).matches()
                ? Optional.of("ssl.client.auth")
                        .filter(key -> !outOfUse.test(key) && !valueOf(key).equalsIgnoreCase(value))
                : Optional.empty();
    }

    /** Whether this misspells a security config that no port could use, or that has this value anyway. */
    private boolean isHarmlessTypo(Assignment unused) {
        String name = unused.name();
        String port = name.substring(0, name.length() - withoutPort(name).length());
        return intendedKey(name)
                .filter(key -> outOfUse.test(port + key)
                        || (protects(key, unused.value())
                                && assignments.containsKey(port + key)
                                && valueOf(port + key).equals(unused.value())))
                .isPresent();
    }

    private boolean hasKafkaKey(String origin) {
        return unused().anyMatch(other -> other.origin().equals(origin) && isKafkaKey(other));
    }

    private Optional<String> bitnamiError(String name, String value) {
        Assignment effective = assignments.get(name);
        boolean isApplied = effective != null && effective.value().strip().equals(value);
        boolean isOff = Set.of("", "none").contains(value) || name.startsWith("sasl.mechanism.");
        return !isApplied && !isOff && !outOfUse.test(name) && protects(withoutPort(name), value)
                ? Optional.of("Cannot ignore Bitnami's variable for " + name
                        + ", because it affects security. Rename it from KAFKA_CFG_ to KAFKA_, or remove it.")
                : Optional.empty();
    }

    private static boolean protects(String key, String value) {
        if (key.endsWith("listeners")
                || key.equals("listener.security.protocol.map")
                || key.equals("security.inter.broker.protocol")) {
            return SECURED_PROTOCOL
                    .matcher(IDENTITY_MAPPING.matcher(value).replaceAll(""))
                    .find();
        }
        return SECURITY_KEY.matcher(key).matches()
                || POLICIES.contains(key)
                || value.strip().equalsIgnoreCase(RESTRICTIONS.get(key));
    }

    /** Returns the key of which this name is a misspelling, without the prefix of a listener. */
    public static Optional<String> intendedKey(String name) {
        if (name.equals("log.format")) { // A removed name, whose variable would otherwise be ignored without a warning.
            return Optional.of("logging.format");
        }
        String plain = withoutPort(name);
        if (ConfigTable.BROKER.find(plain).isPresent()
                || ConfigTable.KAFKA.find(plain).isPresent()) {
            return Optional.empty();
        }
        String dotted = plain.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
        return ConfigTable.BROKER
                .nearest(dotted, 2)
                .filter(key -> key.equals(dotted) || NameSuggestions.isTypo(dotted, key));
    }

    private static String withoutPort(String name) {
        return PORT_PREFIX.matcher(name).replaceFirst("");
    }

    private static String hint(String name) {
        return name.startsWith(BITNAMI_PREFIX)
                ? "; remove CFG_ to apply it"
                : intendedKey(name).map(key -> "; did you mean " + key + "?").orElse("");
    }
}
