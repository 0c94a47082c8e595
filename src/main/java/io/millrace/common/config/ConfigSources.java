package io.millrace.common.config;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.key.ConfigType;
import io.millrace.common.config.key.KafkaKeys;
import io.millrace.common.config.source.Assignment;
import io.millrace.common.config.source.Assignment.Kind;
import io.millrace.common.config.source.ConfigProviders;
import io.millrace.common.config.source.KafkaSynonyms;
import io.millrace.common.config.source.ListenerKeyNames;
import io.millrace.common.config.source.MillraceVariables;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.config.source.Quotes;
import io.millrace.common.config.source.TrailingComments;
import io.millrace.common.config.source.UnusedConfigs;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.common.text.OneLine;
import io.millrace.common.text.PropertiesFile;
import io.millrace.common.text.TextFile;
import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Collects broker configs from their sources. Later calls take precedence. Nothing is rejected before {@link #load},
 * which reports all problems at once. Confined to the startup thread.
 */
public final class ConfigSources {
    /** At the start of a value in a config file, stands for the directory of that file. */
    public static final String CONFIG_DIR = "${config.dir}";

    private static final String IN_FILE = ".file";
    private static final long HEAP_BYTES_PER_CPU = 80L << 20;

    /** The configs that are checked against each other. If one is invalid, those checks would only repeat its error. */
    private static final Pattern INTERDEPENDENT =
            Pattern.compile(".*listeners|controller\\.listener\\.names|log\\.dirs|(remote|rsm)\\..*");

    /** The effective assignments by key. An assignment's own name can be a synonym, or end in {@code .file}. */
    private final Map<String, Assignment> assignments = new LinkedHashMap<>();

    /** Values by assignment, so that each file is read once. It can be a pipe. */
    private final Map<Assignment, String> resolved = new HashMap<>();

    private final List<String> errors = new ArrayList<>();
    private Map<String, String> variables = Map.of();

    /** Adds a properties file. */
    public ConfigSources file(Path path) {
        return file(path, Kind.EXPLICIT);
    }

    /** Adds a properties file as the given kind of source. */
    public ConfigSources file(Path path, Kind kind) {
        try {
            Map<String, String> values = new HashMap<>(PropertiesFile.read(path));
            String directory = String.valueOf(path.toAbsolutePath().getParent());
            values.replaceAll((name, value) ->
                    value.startsWith(CONFIG_DIR) ? directory + value.substring(CONFIG_DIR.length()) : value);
            addAll(values, "file " + path, kind);
        } catch (IOException unreadable) {
            rejectFile(path, unreadable);
        }
        return this;
    }

    /** Records that a config file cannot be read. */
    public void rejectFile(Path path, IOException cause) {
        reject(
                cause instanceof NoSuchFileException
                        ? "The config file " + path.toAbsolutePath() + " does not exist."
                        : "Cannot read the config file " + path.toAbsolutePath() + ": "
                                + FileErrorMessages.describe(cause) + ".");
    }

    /** Adds the {@code MILLRACE_*} variables, and makes all variables available to placeholders. */
    public ConfigSources environment(Map<String, String> all) {
        variables = all;
        return addAll(MillraceVariables.assignments(
                all,
                name -> definition(keyOf(name)).isPresent()
                        || ConfigProviders.isProviderKey(name)
                        || name.startsWith("listener.name.")));
    }

    /** Fits the thread counts to the number of CPUs. A small heap keeps a broker small on any machine. */
    public ConfigSources machineProfile(int cpus, long heapBytes) {
        int usable = (int) Math.min(cpus, heapBytes / HEAP_BYTES_PER_CPU);
        scale("num.network.threads", Math.min(16, usable / 2));
        if (cpus <= 2) {
            // More would compete with the partition owner, and wake up for fewer requests each.
            derive("num.network.threads", "1", "the number of CPUs");
        }
        scale("partition.instances", Math.min(8, usable / 4));
        scale("num.recovery.threads.per.data.dir", Math.min(8, usable / 2));
        scale("http.instances", Math.min(4, usable / 4));
        scale("group.coordinator.threads", Math.min(4, usable / 4));
        scale("log.cleaner.threads", Math.min(4, usable / 8));
        return this;
    }

    private void scale(String name, int threads) {
        if (threads > BrokerConfig.defaults().values().integer(name)) {
            derive(name, Integer.toString(threads), "the number of CPUs");
        }
    }

    /** Adds the development profile, which creates topics automatically and does not keep deleted ones. */
    public ConfigSources devProfile() {
        if (!assignments.containsKey("group.initial.rebalance.delay.ms")) {
            derive("group.initial.rebalance.delay.ms", "0", "--dev");
        }
        derive("deleted.topics.retention.ms", "0", "--dev");
        return derive("auto.create.topics.enable", "true", "--dev");
    }

    /** Adds one {@code key=value} from the command line. */
    public ConfigSources set(String assignment) {
        int equals = assignment.indexOf('=');
        return equals > 0
                ? set(assignment.substring(0, equals), assignment.substring(equals + 1))
                : reject("Invalid argument '" + assignment + "' for --set: expected key=value.");
    }

    /** Adds one config from the command line. */
    public ConfigSources set(String name, String value) {
        return addAll(Map.of(name, value), "--set", Kind.EXPLICIT);
    }

    /** Adds a default, or a value that follows from other configs. */
    public ConfigSources derive(String name, String value, String origin) {
        return addAll(Map.of(name, value), origin, Kind.DERIVED);
    }

    /** Adds the configs of one source. */
    public ConfigSources addAll(Map<String, String> values, String origin, Kind kind) {
        return addAll(values.entrySet().stream()
                .map(entry -> new Assignment(Whitespace.strip(entry.getKey()), entry.getValue(), origin, kind))
                .toList());
    }

    /** Adds the configs of one source. Within it, a key overrides its synonym, and a password file the password. */
    public ConfigSources addAll(List<Assignment> source) {
        source.stream()
                .sorted(Comparator.comparing((Assignment given) ->
                                KafkaSynonyms.canonicalName(given.name()).equals(given.name()))
                        .thenComparing(Assignment::name))
                .forEach(this::put);
        return this;
    }

    /** Keeps the map in the order of precedence. */
    private void put(Assignment given) {
        assignments.remove(keyOf(given.name()));
        assignments.put(keyOf(given.name()), given);
    }

    /** Applies {@link ListenerKeyNames}. Call it once the listeners are known. */
    public void matchListenerKeys() {
        String listeners = value("listeners").orElse("");
        List<Assignment> all = List.copyOf(assignments.values());
        assignments.clear();
        all.forEach(given -> put(new Assignment(
                ListenerKeyNames.restore(given.name(), listeners), given.value(), given.origin(), given.kind())));
    }

    /** Removes a config that has been translated into others. */
    public void remove(String name) {
        assignments.remove(name);
    }

    /** Records a problem for {@link #load} to report. */
    public ConfigSources reject(String message) {
        errors.add(message);
        return this;
    }

    /** Returns a key's value before validation. If it cannot be resolved, this is empty and {@link #load} fails. */
    public Optional<String> value(String name) {
        return Optional.ofNullable(assignments.get(name)).flatMap(given -> resolve(name, given, errors));
    }

    /** Returns where each key was set. */
    public Map<String, String> origins() {
        Map<String, String> origins = new TreeMap<>();
        assignments.forEach((name, given) -> origins.put(name, origin(name, given)));
        return origins;
    }

    private static String origin(String name, Assignment given) {
        return given.origin() + (name.equals(given.name()) ? "" : ", as " + given.name());
    }

    /** Whether the configuration has a key that only Kafka uses. */
    public boolean isWrittenForKafka() {
        return new UnusedConfigs(assignments).isWrittenForKafka();
    }

    /** Returns warnings about unknown keys, and about values that may not mean what was intended. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        SecurityScope scope = securityScope();
        new UnusedConfigs(assignments, scope::isOutOfUse).warning().ifPresent(warnings::add);
        scope.warning(assignments.entrySet().stream()
                        .filter(entry -> entry.getValue().kind() != Kind.DERIVED)
                        .map(Map.Entry::getKey)
                        .toList())
                .ifPresent(warnings::add);
        assignments.forEach((name, given) -> {
            Optional<ConfigKey> key = ConfigTable.BROKER.find(name);
            String value = resolved.getOrDefault(given, "");
            if (key.isPresent() && !isPassword(name)) {
                Quantity.warning(name, Quotes.strip(key, value))
                        .map(given::locate)
                        .ifPresent(warnings::add);
                if (ConfigProviders.hasPlaceholder(value)) {
                    warnings.add(given.locate(
                            "The placeholder in " + name + " is used as text. To resolve it, set config.providers."));
                }
            }
        });
        return warnings;
    }

    /**
     * Validates all values and builds the broker config.
     *
     * @throws ConfigException with one line per problem
     */
    public BrokerConfig load() throws ConfigException {
        Set<String> problems = new LinkedHashSet<>(errors);
        problems.addAll(new UnusedConfigs(assignments, securityScope()::isOutOfUse).errors());
        Optional<BrokerConfig> config = build(problems);
        if (problems.isEmpty()) {
            return config.orElseThrow();
        }
        TrailingComments.warning(written(name -> true)).ifPresent(problems::add);
        throw new ConfigException(problems.stream().map(OneLine::of).collect(Collectors.joining("\n")));
    }

    /** Returns a config of the valid values, for further checks. Empty if they conflict, in which case {@link #load} fails. */
    public Optional<BrokerConfig> preview() {
        return build(new ArrayList<>());
    }

    /** Leaves out the values that cannot be resolved, which {@link #load} reports. */
    private SecurityScope securityScope() {
        Map<String, String> values = new HashMap<>();
        assignments.forEach((name, given) -> definition(name)
                .flatMap(known -> resolve(name, given, new ArrayList<>()))
                .ifPresent(value -> values.put(name, value)));
        return new SecurityScope(values);
    }

    private Optional<BrokerConfig> build(Collection<String> problems) {
        Map<String, String> valid = new TreeMap<>();
        Set<String> invalid = new HashSet<>();
        assignments.forEach((name, given) -> {
            if (definition(name).isPresent()) {
                validValue(name, given, problems)
                        .ifPresentOrElse(value -> valid.put(name, value), () -> invalid.add(name));
            } else if (KafkaKeys.reason(name).isPresent()) {
                valid.put(name, Quotes.strip(Optional.empty(), given.value()));
            }
        });
        IgnoredKafkaConfigs kafka = new IgnoredKafkaConfigs(valid);
        problems.addAll(kafka.validationErrors());
        if (!kafka.validationErrors().isEmpty() || invalid.stream().anyMatch(INTERDEPENDENT.asMatchPredicate())) {
            return Optional.empty();
        }
        BrokerConfig config =
                new BrokerConfig(new ConfigLayers(kafka.withoutControllers(valid), Map.of(), Map.of(), Map.of()));
        List<String> conflicts = config.validationErrors();
        problems.addAll(conflicts.isEmpty() ? kafka.validationErrors(config) : conflicts);
        return conflicts.isEmpty() ? Optional.of(config) : Optional.empty();
    }

    private Optional<String> validValue(String name, Assignment given, Collection<String> problems) {
        Optional<String> value = resolve(name, given, problems);
        Optional<String> error = value.flatMap(definition(name).orElseThrow()::validationError);
        error.ifPresent(message -> problems.add(message + " (" + origin(name, given) + ")"));
        return error.isEmpty() ? value : Optional.empty();
    }

    private Optional<String> resolve(String name, Assignment given, Collection<String> problems) {
        String value = resolved.get(given);
        boolean inFile = given.name().equals(name + IN_FILE);
        if (value == null) {
            try {
                value = given.kind() == Kind.DERIVED ? given.value() : replacePlaceholders(name, given.value());
                value = inFile ? readSecret(name, Path.of(Whitespace.strip(value))) : value;
            } catch (IOException failed) {
                problems.add(given.locate(
                        (inFile ? "Cannot read the file specified by " : "Cannot resolve the placeholder in ")
                                + given.name() + ": " + FileErrorMessages.describe(failed) + "."));
                return Optional.empty();
            }
            resolved.put(given, value);
        }
        return Optional.of(isPassword(name) ? value : Quantity.normalize(name, Quotes.strip(definition(name), value)));
    }

    private String replacePlaceholders(String name, String value) throws IOException {
        return ConfigProviders.hasPlaceholder(value)
                ? new ConfigProviders(written(ConfigProviders::isProviderKey), variables)
                        .resolve(value, file -> readSecret(name, file))
                : value;
    }

    private Map<String, String> written(Predicate<String> selected) {
        return assignments.entrySet().stream()
                .filter(entry -> selected.test(entry.getKey()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> Quotes.strip(
                                definition(entry.getKey()), entry.getValue().value())));
    }

    private static String readSecret(String key, Path file) throws IOException {
        // Any text is a valid HMAC key. Removing more from it would invalidate the tokens that were issued with it.
        return key.equals("delegation.token.secret.key")
                ? Files.readString(file).replaceFirst("\\r?\\n\\z", "")
                : TextFile.read(file).replaceFirst("[\\r\\n]+\\z", "");
    }

    /** Returns the key that a name sets. */
    private static String keyOf(String name) {
        String secret = name.endsWith(IN_FILE) ? name.substring(0, name.length() - IN_FILE.length()) : name;
        return isPassword(secret) && definition(name).isEmpty() ? secret : KafkaSynonyms.canonicalName(name);
    }

    private static boolean isPassword(String name) {
        return definition(name).filter(key -> key.type() == ConfigType.PASSWORD).isPresent();
    }

    private static Optional<ConfigKey> definition(String name) {
        return ConfigTable.BROKER.find(name).or(() -> ConfigTable.KAFKA.find(name));
    }
}
