package io.millrace.feature.schemas.coordinator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The materialized state of {@code _schemas}: subjects and their versions, schema IDs, configs and modes. The
 * coordinator makes its decisions from it, and a replica on every broker serves reads.
 *
 * <p>One thread at a time applies events. Any thread may read, because the maps are concurrent and their values
 * immutable. A concurrent reader may see an event's effect on one map before another.
 */
public final class SchemaCatalog {
    private final ConcurrentSkipListMap<SubjectName, SubjectVersions> subjects = new ConcurrentSkipListMap<>();
    private final ConcurrentHashMap<SchemaId, List<SchemaVersion>> byId = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<ContentKey, Integer> idsByContent = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SubjectVersion, Set<SubjectVersion>> referrers = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Integer> highestIds = new ConcurrentHashMap<>();
    private final ConcurrentSkipListSet<String> contexts =
            new ConcurrentSkipListSet<>(Set.of(SubjectName.DEFAULT_CONTEXT));
    private final RegistrySettings settings = new RegistrySettings();
    private final AtomicLong versionBytes = new AtomicLong();

    /** A schema ID, which is unique only within its context. */
    private record SchemaId(String context, int id) {}

    /** A subject and version as used in references. Sorted by subject, then by version. */
    public record SubjectVersion(SubjectName subject, int version) implements Comparable<SubjectVersion> {
        @Override
        public int compareTo(SubjectVersion other) {
            int bySubject = subject.compareTo(other.subject);
            return bySubject != 0 ? bySubject : Integer.compare(version, other.version);
        }
    }

    // ---- changes

    /**
     * Applies a record.
     *
     * @param offset the record's offset, or -1 if it is not used to read schema texts
     */
    public void apply(SchemaEvent event, long offset) {
        switch (event) {
            case SchemaEvent.VersionWritten written -> put(SchemaVersion.of(written, offset));
            case SchemaEvent.VersionRemoved removed -> remove(removed.subject(), removed.version());
            case SchemaEvent.SubjectSoftDeleted hidden -> softDelete(hidden.subject(), hidden.lastVersion());
            case SchemaEvent.SubjectCleared cleared -> clear(cleared.subject());
            case SchemaEvent.ContextSet known -> {
                if (known.exists()) {
                    contexts.add(known.context());
                } else {
                    contexts.remove(known.context());
                }
            }
            case SchemaEvent.HighestIds given ->
                given.highest().forEach((context, id) -> highestIds.merge(context, id, Math::max));
            case SchemaEvent.ConfigSet configured -> settings.apply(configured);
            case SchemaEvent.ModeSet set -> settings.apply(set);
            case SchemaEvent.NonCanonicalKeyRemoved removed -> settings.apply(removed);
            case SchemaEvent.SoftDeletionRemoved _ -> {}
        }
    }

    private void put(SchemaVersion written) {
        SchemaVersion version = version(written.subject(), written.version())
                .map(written::inheritKeys)
                .orElse(written);
        version(version.subject(), version.version())
                .filter(old -> old.id() != version.id() || !old.hasContent(version.key()))
                .ifPresent(this::unindex);
        Optional<SchemaVersion> replaced = version(version.subject(), version.version());
        versionBytes.addAndGet(
                SchemaFootprint.of(version) - replaced.map(SchemaFootprint::of).orElse(0L));
        subjects.merge(version.subject(), SubjectVersions.NONE.with(version), (old, one) -> old.with(version));
        byId.merge(
                new SchemaId(version.subject().context(), version.id()),
                List.of(version),
                (old, one) -> joined(replaced.isEmpty() ? old : without(old, version), version));
        idsByContent.put(version.key(), version.id());
        highestIds.merge(version.subject().context(), version.id(), Math::max);
        contexts.add(version.subject().context());
        SubjectVersion referrer = new SubjectVersion(version.subject(), version.version());
        referents(version)
                .forEach(referent -> referrers
                        .computeIfAbsent(referent, _ -> new ConcurrentSkipListSet<>())
                        .add(referrer));
    }

    /** Replaces the list in one step, so that readers never see the ID as unknown while one of its versions changes. */
    private static List<SchemaVersion> joined(List<SchemaVersion> others, SchemaVersion version) {
        List<SchemaVersion> all = new ArrayList<>(others.size() + 1);
        all.addAll(others);
        all.add(version);
        return Collections.unmodifiableList(all);
    }

    private static List<SchemaVersion> without(List<SchemaVersion> versions, SchemaVersion one) {
        return versions.stream()
                .filter(other ->
                        other.version() != one.version() || !other.subject().equals(one.subject()))
                .toList();
    }

    private static List<SubjectVersion> referents(SchemaVersion version) {
        return version.references().stream()
                .map(reference ->
                        new SubjectVersion(version.subject().resolve(reference.subject()), reference.version()))
                .toList();
    }

    private void remove(SubjectName subject, int version) {
        version(subject, version).ifPresent(found -> {
            unindex(found);
            versionBytes.addAndGet(-SchemaFootprint.of(found));
            subjects.computeIfPresent(subject, (name, versions) -> {
                SubjectVersions left = versions.without(version);
                return left.isEmpty() ? null : left;
            });
        });
    }

    /** Removes a version from every index except its subject's. */
    private void unindex(SchemaVersion version) {
        SchemaId id = new SchemaId(version.subject().context(), version.id());
        byId.computeIfPresent(id, (key, versions) -> {
            List<SchemaVersion> left = without(versions, version);
            return left.isEmpty() ? null : left;
        });
        if (!byId.containsKey(id)) {
            idsByContent.remove(version.key(), version.id());
        }
        SubjectVersion referrer = new SubjectVersion(version.subject(), version.version());
        referents(version)
                .forEach(referent -> referrers.computeIfPresent(referent, (key, known) -> {
                    known.remove(referrer);
                    return known.isEmpty() ? null : known;
                }));
    }

    private void softDelete(SubjectName subject, int lastVersion) {
        versions(subject).all(false).stream()
                .filter(version -> version.version() <= lastVersion)
                .forEach(version -> put(version.softDeleted()));
    }

    private void clear(SubjectName subject) {
        for (SubjectName name : subjects(subject, true)) {
            versions(name).all(true).stream()
                    .filter(SchemaVersion::deleted)
                    .forEach(version -> remove(name, version.version()));
        }
    }

    // ---- queries

    /** Returns the estimated heap size of this catalog. */
    public long heapBytes() {
        return versionBytes.get() + settings.heapBytes();
    }

    /** Returns the configs and modes. */
    public RegistrySettings settings() {
        return settings;
    }

    /** Returns the versions of a subject, which are empty if it does not exist. */
    public SubjectVersions versions(SubjectName subject) {
        return subjects.getOrDefault(subject, SubjectVersions.NONE);
    }

    private Optional<SchemaVersion> version(SubjectName subject, int version) {
        return versions(subject).find(version);
    }

    /** Returns all versions with this ID in a context, including soft-deleted ones. Empty if the ID is unknown. */
    public List<SchemaVersion> versionsById(String context, int id) {
        return byId.getOrDefault(new SchemaId(context, id), List.of());
    }

    /** Returns the ID of the content in its context, or null if it has none yet. */
    @Nullable
    Integer idOf(ContentKey content) {
        return idsByContent.get(content);
    }

    /** Returns the versions in all contexts whose content has this hash, grouped by context. */
    public List<SchemaVersion> versionsByGuid(UUID guid) {
        return contexts.stream()
                .flatMap(context -> SchemaContent.TYPES.stream().map(type -> new ContentKey(context, type, guid)))
                .flatMap(content ->
                        Optional.ofNullable(idsByContent.get(content))
                                .map(id -> versionsById(content.context(), id))
                                .stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the highest ID ever assigned in a context, or 0 if there is none. */
    public int highestId(String context) {
        return highestIds.getOrDefault(context, 0);
    }

    public Map<String, Integer> highestIds() {
        return Map.copyOf(highestIds);
    }

    /** Returns the versions that reference a version, including soft-deleted ones. */
    public Set<SubjectVersion> referrers(SubjectName subject, int version) {
        return Collections.unmodifiableSet(referrers.getOrDefault(new SubjectVersion(subject, version), Set.of()));
    }

    /**
     * Returns the subjects in a scope: a single subject, all subjects of a context, or all subjects for {@link
     * SubjectName#GLOBAL}.
     */
    public List<SubjectName> subjects(SubjectName scope, boolean withDeleted) {
        return range(scope).entrySet().stream()
                .filter(entry -> entry.getValue().newest(withDeleted).isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private NavigableMap<SubjectName, SubjectVersions> range(SubjectName scope) {
        if (scope.equals(SubjectName.GLOBAL)) {
            return subjects;
        }
        return scope.isContext()
                ? subjects.subMap(scope, true, new SubjectName(scope.context() + '\0', ""), false)
                : subjects.subMap(scope, true, scope, true);
    }

    /** Returns the names of all contexts, always including the default one. */
    public List<String> contexts() {
        return List.copyOf(contexts);
    }

    boolean hasContext(String context) {
        return contexts.contains(context);
    }
}
