package io.millrace.feature.schemas.coordinator;

import io.millrace.feature.schemas.type.CompatibilityLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configs and modes of subjects, contexts and the registry. A value that is not set for a subject falls back to its
 * context, then to {@link SubjectName#GLOBAL}. Has the same threading rules as the enclosing catalog.
 */
public final class RegistrySettings {
    /** The config field for the compatibility level. */
    public static final String COMPATIBILITY = "compatibilityLevel";

    /** The config field that names the metadata property that divides versions into compatibility groups. */
    public static final String COMPATIBILITY_GROUP = "compatibilityGroup";

    public static final String VALIDATE_NEW_SCHEMAS = "validateNewSchemas";

    private final ConcurrentHashMap<SubjectName, Map<String, @Nullable Object>> configs = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SubjectName, RegistryMode> modes = new ConcurrentHashMap<>();

    /** Non-canonical keys of config and mode records in the log. Later updates do not compact these records away. */
    private final ConcurrentHashMap<SubjectName, Set<String>> nonCanonicalConfigKeys = new ConcurrentHashMap<>();

    private final ConcurrentHashMap<SubjectName, Set<String>> nonCanonicalModeKeys = new ConcurrentHashMap<>();

    private final AtomicLong heapBytes = new AtomicLong();

    long heapBytes() {
        return heapBytes.get();
    }

    private <V> void set(Map<SubjectName, V> map, SubjectName subject, @Nullable V value) {
        V old = value == null ? map.remove(subject) : map.put(subject, value);
        heapBytes.addAndGet(SchemaFootprint.ofSetting(subject, value) - SchemaFootprint.ofSetting(subject, old));
    }

    void apply(SchemaEvent.ConfigSet configured) {
        trackKey(
                nonCanonicalConfigKeys,
                configured.subject(),
                configured.nonCanonicalKey(),
                configured.settings() != null);
        Map<String, @Nullable Object> settings = configured.settings();
        set(configs, configured.subject(), settings == null || settings.isEmpty() ? null : settings);
    }

    void apply(SchemaEvent.NonCanonicalKeyRemoved removed) {
        nonCanonicalConfigKeys.values().forEach(keys -> keys.remove(removed.key()));
        nonCanonicalModeKeys.values().forEach(keys -> keys.remove(removed.key()));
    }

    void apply(SchemaEvent.ModeSet set) {
        trackKey(nonCanonicalModeKeys, set.subject(), set.nonCanonicalKey(), set.mode() != null);
        set(modes, set.subject(), set.mode());
    }

    private static void trackKey(Map<SubjectName, Set<String>> keys, SubjectName subject, String key, boolean isThere) {
        if (key.isEmpty()) {
            return;
        }
        Set<String> known = keys.computeIfAbsent(subject, _ -> ConcurrentHashMap.newKeySet());
        if (isThere) {
            known.add(key);
        } else {
            known.remove(key);
        }
    }

    /**
     * Returns the non-canonical keys whose records would reappear once the canonical key's tombstone is compacted away.
     */
    List<String> staleKeys() {
        return Stream.concat(
                        stale(nonCanonicalConfigKeys, configs.keySet()), stale(nonCanonicalModeKeys, modes.keySet()))
                .toList();
    }

    private static Stream<String> stale(Map<SubjectName, Set<String>> keys, Set<SubjectName> set) {
        return keys.entrySet().stream()
                .filter(odd -> !set.contains(odd.getKey()))
                .flatMap(odd -> odd.getValue().stream());
    }

    /** Returns the config set directly on this subject, context or registry. */
    public Optional<Map<String, @Nullable Object>> config(SubjectName subject) {
        return Optional.ofNullable(configs.get(subject));
    }

    /**
     * Returns a subject's effective config. Each value comes from the subject, else its context, else the global
     * config.
     */
    public Map<String, @Nullable Object> effectiveConfig(SubjectName subject) {
        Map<String, @Nullable Object> settings = new TreeMap<>();
        for (SubjectName each : List.of(SubjectName.GLOBAL, subject.contextScope(), subject)) {
            settings.putAll(config(each).orElse(Map.of()));
        }
        return settings;
    }

    /** Returns the compatibility level for new versions of a subject. */
    public CompatibilityLevel compatibility(SubjectName subject) {
        return Optional.ofNullable(effectiveConfig(subject).get(COMPATIBILITY))
                .flatMap(level -> CompatibilityLevel.fromName(level.toString()))
                .orElse(CompatibilityLevel.BACKWARD);
    }

    /** Returns whether a subject's schemas are normalized even if the request does not ask for it. */
    public boolean normalizes(SubjectName subject) {
        return Boolean.TRUE.equals(effectiveConfig(subject).get("normalize"));
    }

    /** Returns whether the names and defaults in a subject's new Avro schemas must follow the specification. */
    public boolean validatesNewSchemas(SubjectName subject) {
        return !effectiveMode(subject).acceptsClientIds()
                && !"false"
                        .equalsIgnoreCase(
                                String.valueOf(effectiveConfig(subject).get(VALIDATE_NEW_SCHEMAS)));
    }

    /**
     * Returns the metadata property that must match for versions to be compared, or empty if all versions are compared.
     */
    public Optional<String> compatibilityGroup(SubjectName subject) {
        return Optional.ofNullable(effectiveConfig(subject).get(COMPATIBILITY_GROUP))
                .map(Object::toString);
    }

    /** Returns the mode set directly on this subject, context or registry. */
    public Optional<RegistryMode> mode(SubjectName subject) {
        return Optional.ofNullable(modes.get(subject));
    }

    /** Returns a subject's effective mode. */
    public RegistryMode effectiveMode(SubjectName subject) {
        return Optional.ofNullable(modes.get(SubjectName.REGISTRY))
                .filter(mode -> mode == RegistryMode.READONLY_OVERRIDE)
                .or(() -> effective(subject, this::mode))
                .orElse(RegistryMode.READWRITE);
    }

    /** Returns the subjects and contexts that have their own config or mode, sorted. */
    public List<SubjectName> scopes() {
        return Stream.concat(configs.keySet().stream(), modes.keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the subjects that have their own mode. */
    List<SubjectName> subjectsWithMode() {
        return List.copyOf(modes.keySet());
    }

    private static <T> Optional<T> effective(SubjectName subject, Function<SubjectName, Optional<T>> own) {
        return own.apply(subject).or(() -> own.apply(subject.contextScope())).or(() -> own.apply(SubjectName.GLOBAL));
    }
}
