package io.millrace.coordinator.schema;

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
 * What the records of {@code _schemas} say together: subjects with their versions, what ids stand for, and what applies to whom.
 * The coordinator decides by it; copies of it answer questions on every node.
 *
 * <p>One thread at a time applies events. Any thread may read, because the maps are concurrent and what is in them is immutable; who
 * reads while an event is applied may see its effect on one map and not yet on another.
 */
public final class SchemaCatalog {
    private final ConcurrentSkipListMap<SubjectName, SubjectVersions> subjects = new ConcurrentSkipListMap<>();
    private final ConcurrentHashMap<SchemaId, List<SchemaVersion>> byId = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<ContentKey, Integer> idsByContent = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Referent, Set<Referent>> referrers = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<String, Integer> highestIds = new ConcurrentHashMap<>();
    private final ConcurrentSkipListSet<String> contexts =
            new ConcurrentSkipListSet<>(Set.of(SubjectName.DEFAULT_CONTEXT));
    private final RegistrySettings settings = new RegistrySettings();
    private final AtomicLong versionBytes = new AtomicLong();

    /** An id, which means something within its context only. */
    private record SchemaId(String context, int id) {}

    /** A version as somebody refers to it. Sorted as they are registered. */
    public record Referent(SubjectName subject, int version) implements Comparable<Referent> {
        @Override
        public int compareTo(Referent other) {
            int bySubject = subject.compareTo(other.subject);
            return bySubject != 0 ? bySubject : Integer.compare(version, other.version);
        }
    }

    // ---- changes

    /**
     * Takes a record into account.
     *
     * @param offset of the record; -1 where nobody reads texts by it
     */
    public void apply(SchemaEvent event, long offset) {
        if (event instanceof SchemaEvent.Written written) {
            put(SchemaVersion.of(written, offset));
        } else if (event instanceof SchemaEvent.Removed removed) {
            remove(removed.subject(), removed.version());
        } else if (event instanceof SchemaEvent.SubjectHidden hidden) {
            hide(hidden.subject(), hidden.lastVersion());
        } else if (event instanceof SchemaEvent.SubjectCleared cleared) {
            clear(cleared.subject());
        } else if (event instanceof SchemaEvent.ContextKnown known) {
            if (known.exists()) {
                contexts.add(known.context());
            } else {
                contexts.remove(known.context());
            }
        } else if (event instanceof SchemaEvent.IdsGiven given) {
            given.highest().forEach((context, id) -> highestIds.merge(context, id, Math::max));
        } else {
            settings.apply(event);
        }
    }

    private void put(SchemaVersion written) {
        SchemaVersion version = version(written.subject(), written.version())
                .map(written::after)
                .orElse(written);
        version(version.subject(), version.version())
                .filter(old -> old.id() != version.id() || !old.holds(version.key()))
                .ifPresent(this::forget);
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
        Referent referrer = new Referent(version.subject(), version.version());
        referents(version)
                .forEach(referent -> referrers
                        .computeIfAbsent(referent, unused -> new ConcurrentSkipListSet<>())
                        .add(referrer));
    }

    /** In one step, so that nobody finds an id unknown while one of its versions changes. */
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

    private static List<Referent> referents(SchemaVersion version) {
        return version.references().stream()
                .map(reference -> new Referent(version.subject().sibling(reference.subject()), reference.version()))
                .toList();
    }

    private void remove(SubjectName subject, int version) {
        version(subject, version).ifPresent(found -> {
            forget(found);
            versionBytes.addAndGet(-SchemaFootprint.of(found));
            subjects.computeIfPresent(subject, (name, versions) -> {
                SubjectVersions left = versions.without(version);
                return left.isEmpty() ? null : left;
            });
        });
    }

    /** Takes a version out of everything but its subject. */
    private void forget(SchemaVersion version) {
        SchemaId id = new SchemaId(version.subject().context(), version.id());
        byId.computeIfPresent(id, (key, versions) -> {
            List<SchemaVersion> left = without(versions, version);
            return left.isEmpty() ? null : left;
        });
        if (!byId.containsKey(id)) {
            idsByContent.remove(version.key(), version.id());
        }
        Referent referrer = new Referent(version.subject(), version.version());
        referents(version)
                .forEach(referent -> referrers.computeIfPresent(referent, (key, known) -> {
                    known.remove(referrer);
                    return known.isEmpty() ? null : known;
                }));
    }

    private void hide(SubjectName subject, int lastVersion) {
        versions(subject).all(false).stream()
                .filter(version -> version.version() <= lastVersion)
                .forEach(version -> put(version.hidden()));
    }

    private void clear(SubjectName subject) {
        for (SubjectName name : subjects(subject, true)) {
            versions(name).all(true).stream()
                    .filter(SchemaVersion::deleted)
                    .forEach(version -> remove(name, version.version()));
        }
    }

    // ---- questions

    /** The estimated heap of this catalog. */
    public long heapBytes() {
        return versionBytes.get() + settings.heapBytes();
    }

    /** What applies to subjects. */
    public RegistrySettings settings() {
        return settings;
    }

    /** The versions of a subject; none where there is no such subject. */
    public SubjectVersions versions(SubjectName subject) {
        return subjects.getOrDefault(subject, SubjectVersions.NONE);
    }

    private Optional<SchemaVersion> version(SubjectName subject, int version) {
        return versions(subject).find(version);
    }

    /** All versions with an id of a context, hidden ones included; none where the id is unknown. */
    public List<SchemaVersion> withId(String context, int id) {
        return byId.getOrDefault(new SchemaId(context, id), List.of());
    }

    /** The id that a content has in the context of a subject; null where it has none yet. */
    @Nullable
    Integer idOf(ContentKey content) {
        return idsByContent.get(content);
    }

    /** All versions of any context whose content has this hash, one context after the other. */
    public List<SchemaVersion> withGuid(UUID guid) {
        return contexts.stream()
                .flatMap(context -> SchemaContent.TYPES.stream().map(type -> new ContentKey(context, type, guid)))
                .flatMap(content ->
                        Optional.ofNullable(idsByContent.get(content))
                                .map(id -> withId(content.context(), id))
                                .stream())
                .flatMap(List::stream)
                .toList();
    }

    /** The highest id that a context has ever given; 0 where it has given none. */
    public int highestId(String context) {
        return highestIds.getOrDefault(context, 0);
    }

    Map<String, Integer> highestIds() {
        return Map.copyOf(highestIds);
    }

    /** Who is built on a version, hidden ones included. */
    public Set<Referent> referrers(SubjectName subject, int version) {
        return Collections.unmodifiableSet(referrers.getOrDefault(new Referent(subject, version), Set.of()));
    }

    /** One subject where a subject is named, all of its context where a context is, and all there are for {@link SubjectName#EVERYWHERE}. */
    public List<SubjectName> subjects(SubjectName scope, boolean withDeleted) {
        return range(scope).entrySet().stream()
                .filter(entry -> entry.getValue().newest(withDeleted).isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private NavigableMap<SubjectName, SubjectVersions> range(SubjectName scope) {
        if (scope.equals(SubjectName.EVERYWHERE)) {
            return subjects;
        }
        return scope.isContext()
                ? subjects.subMap(scope, true, new SubjectName(scope.context() + '\0', ""), false)
                : subjects.subMap(scope, true, scope, true);
    }

    /** Names of all contexts; the default one is always there. */
    public List<String> contexts() {
        return List.copyOf(contexts);
    }

    boolean hasContext(String context) {
        return contexts.contains(context);
    }
}
