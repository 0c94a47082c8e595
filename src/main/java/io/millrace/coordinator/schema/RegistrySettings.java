package io.millrace.coordinator.schema;

import io.millrace.schema.CompatibilityLevel;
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
 * What somebody has set for subjects, contexts and the registry. What is not set for a subject comes from its context, then from
 * {@link SubjectName#EVERYWHERE}. Threads: as the catalog that it is part of.
 */
public final class RegistrySettings {
    /** The field of the settings that names the level. */
    public static final String COMPATIBILITY = "compatibilityLevel";

    /** The field that names a property, by which versions are told apart that need not go together. */
    public static final String COMPATIBILITY_GROUP = "compatibilityGroup";

    private final ConcurrentHashMap<SubjectName, Map<String, @Nullable Object>> configs = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SubjectName, RegistryMode> modes = new ConcurrentHashMap<>();

    /** Keys of other forms under which settings or modes are in the log: what is set anew later does not replace their records. */
    private final ConcurrentHashMap<SubjectName, Set<String>> oddConfigKeys = new ConcurrentHashMap<>();

    private final ConcurrentHashMap<SubjectName, Set<String>> oddModeKeys = new ConcurrentHashMap<>();

    private final AtomicLong heapBytes = new AtomicLong();

    long heapBytes() {
        return heapBytes.get();
    }

    private <V> void set(Map<SubjectName, V> map, SubjectName subject, @Nullable V value) {
        V old = value == null ? map.remove(subject) : map.put(subject, value);
        heapBytes.addAndGet(SchemaFootprint.ofSetting(subject, value) - SchemaFootprint.ofSetting(subject, old));
    }

    void apply(SchemaEvent event) {
        if (event instanceof SchemaEvent.Configured configured) {
            note(oddConfigKeys, configured.subject(), configured.oddKey(), configured.settings() != null);
            Map<String, @Nullable Object> settings = configured.settings();
            set(configs, configured.subject(), settings == null || settings.isEmpty() ? null : settings);
        } else if (event instanceof SchemaEvent.OddKeyRemoved removed) {
            oddConfigKeys.values().forEach(keys -> keys.remove(removed.key()));
            oddModeKeys.values().forEach(keys -> keys.remove(removed.key()));
        } else if (event instanceof SchemaEvent.ModeSet set) {
            note(oddModeKeys, set.subject(), set.oddKey(), set.mode() != null);
            set(modes, set.subject(), set.mode());
        }
    }

    private static void note(Map<SubjectName, Set<String>> keys, SubjectName subject, String key, boolean isThere) {
        if (key.isEmpty()) {
            return;
        }
        Set<String> known = keys.computeIfAbsent(subject, unused -> ConcurrentHashMap.newKeySet());
        if (isThere) {
            known.add(key);
        } else {
            known.remove(key);
        }
    }

    /** Keys of records that would count again once a tombstone is compacted away which has another key. */
    List<String> staleKeys() {
        return Stream.concat(stale(oddConfigKeys, configs.keySet()), stale(oddModeKeys, modes.keySet()))
                .toList();
    }

    private static Stream<String> stale(Map<SubjectName, Set<String>> keys, Set<SubjectName> set) {
        return keys.entrySet().stream()
                .filter(odd -> !set.contains(odd.getKey()))
                .flatMap(odd -> odd.getValue().stream());
    }

    /** What is set for this very subject, context or registry. */
    public Optional<Map<String, @Nullable Object>> config(SubjectName subject) {
        return Optional.ofNullable(configs.get(subject));
    }

    /** What applies to a subject: each setting is its own one, else that of its context, else that of all. */
    public Map<String, @Nullable Object> configInForce(SubjectName subject) {
        Map<String, @Nullable Object> settings = new TreeMap<>();
        for (SubjectName each : List.of(SubjectName.EVERYWHERE, subject.ofContext(), subject)) {
            settings.putAll(config(each).orElse(Map.of()));
        }
        return settings;
    }

    /** What a new version of a subject must be compatible with. */
    public CompatibilityLevel compatibility(SubjectName subject) {
        return Optional.ofNullable(configInForce(subject).get(COMPATIBILITY))
                .flatMap(level -> CompatibilityLevel.named(level.toString()))
                .orElse(CompatibilityLevel.BACKWARD);
    }

    /** Whether schemas of a subject are normalized when they come, without being asked to. */
    public boolean normalizes(SubjectName subject) {
        return Boolean.TRUE.equals(configInForce(subject).get("normalize"));
    }

    /** The property of metadata that must be the same in versions which are compared; empty where all are. */
    public Optional<String> compatibilityGroup(SubjectName subject) {
        return Optional.ofNullable(configInForce(subject).get(COMPATIBILITY_GROUP))
                .map(Object::toString);
    }

    /** What is said of this very subject, context or registry. */
    public Optional<RegistryMode> mode(SubjectName subject) {
        return Optional.ofNullable(modes.get(subject));
    }

    /** What may be done with a subject. */
    public RegistryMode modeInForce(SubjectName subject) {
        return Optional.ofNullable(modes.get(SubjectName.REGISTRY))
                .filter(mode -> mode == RegistryMode.READONLY_OVERRIDE)
                .or(() -> inForce(subject, this::mode))
                .orElse(RegistryMode.READWRITE);
    }

    /** Subjects that have a mode of their own. */
    List<SubjectName> withMode() {
        return List.copyOf(modes.keySet());
    }

    private static <T> Optional<T> inForce(SubjectName subject, Function<SubjectName, Optional<T>> own) {
        return own.apply(subject).or(() -> own.apply(subject.ofContext())).or(() -> own.apply(SubjectName.EVERYWHERE));
    }
}
