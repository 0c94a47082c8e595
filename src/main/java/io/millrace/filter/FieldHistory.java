package io.millrace.filter;

import io.millrace.filter.DeclaredType.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What all versions of a schema declare for one object in a decoded key or value. Filters and masks use it to find a
 * field that was renamed or added after the record was written. Confined to one reader, because it caches its results;
 * {@link #NONE} is immutable.
 */
public final class FieldHistory {
    /** The history of a payload without a schema. */
    public static final FieldHistory NONE =
            new FieldHistory(new Types(List.of(), List.of()), new Scope(name -> Optional.empty()));

    /** The JSON property in which a Protobuf message names its type. */
    public static final String TYPE_PROPERTY = "@type";

    private static final int MAX_CACHED_OBJECTS = 2_000;

    private final Types types;
    private final Scope scope;
    private final Map<DeclaredType, Map<String, Field>> declared = new HashMap<>();
    private final Map<String, Lineage> lineages = new HashMap<>();
    private final Map<Absence, Optional<Substitute>> substitutes = new HashMap<>();
    private final Map<String, Boolean> reused = new HashMap<>();
    private final FieldIndex index;

    /**
     * The possible types of an object.
     *
     * @param written those in the writer's schema
     * @param versions those in all versions, newest first
     */
    public record Types(List<DeclaredType> written, List<DeclaredType> versions) {}

    /** What a reader gets for a field that the writer's schema lacks. */
    public sealed interface Substitute {
        /** The value that the writer stored under another name. */
        record Renamed(String writtenName) implements Substitute {}

        /** The default value of the field. */
        record Default(String json) implements Substitute {}
    }

    private record Lineage(Set<String> names, Types content) {}

    private record Absence(DeclaredType writer, String name) {}

    /** What the objects of one payload share. Recursive types lead back to the same instances. */
    private record Scope(Function<String, Optional<Types>> namedTypes, Map<Types, FieldHistory> objects) {
        Scope(Function<String, Optional<Types>> namedTypes) {
            this(namedTypes, new HashMap<>());
        }

        FieldHistory of(Types types) {
            if (types.versions().isEmpty()) {
                return NONE;
            }
            if (objects.size() >= MAX_CACHED_OBJECTS) {
                objects.clear();
            }
            return objects.computeIfAbsent(types, absent -> new FieldHistory(types, this));
        }
    }

    private FieldHistory(Types types, Scope scope) {
        this.types = types;
        this.scope = scope;
        this.index = new FieldIndex(types.versions());
        for (DeclaredType writer : types.written()) {
            Map<String, Field> fields = new HashMap<>();
            writer.fields().forEach(field -> fields.put(field.name(), field));
            declared.put(writer, fields);
        }
    }

    /** Returns the history of a whole payload. {@code namedTypes} resolves the values of {@link #TYPE_PROPERTY}. */
    public static FieldHistory of(Types root, Function<String, Optional<Types>> namedTypes) {
        return new Scope(namedTypes).of(root);
    }

    /** Returns the names and aliases of the fields in all versions. */
    public Set<String> names() {
        return index.names();
    }

    /** Returns every name that a field has had, including this one. */
    public Set<String> namesOf(String field) {
        return names().contains(field) ? lineage(field).names() : Set.of(field);
    }

    /** Returns whether a name has belonged to two fields that one version declares side by side. */
    public boolean isReused(String name) {
        return names().contains(name) && reused.computeIfAbsent(name, this::namesSeveralFields);
    }

    private boolean namesSeveralFields(String name) {
        Set<String> identities = index.versionsOf(index.named(name)).stream()
                .flatMap(field -> field.identities().stream())
                .collect(Collectors.toSet());
        return types.versions().stream()
                .mapToLong(version -> version.fields().stream()
                        .filter(field -> !Collections.disjoint(field.identities(), identities))
                        .count())
                .anyMatch(count -> count > 1);
    }

    /** Returns the history of the objects in a field. */
    public FieldHistory inside(String field) {
        String name = names().contains(field) ? field : DeclaredType.ANY_KEY;
        return names().contains(name) ? scope.of(lineage(name).content()) : NONE;
    }

    /** Returns the history of this object once its {@link #TYPE_PROPERTY} is known. */
    public FieldHistory withType(String typeUrl) {
        return scope.namedTypes()
                .apply(typeUrl.substring(typeUrl.lastIndexOf('/') + 1))
                .map(scope::of)
                .orElse(this);
    }

    private Lineage lineage(String name) {
        return lineages.computeIfAbsent(name, absent -> {
            List<Field> written = types.written().stream()
                    .flatMap(writer -> Stream.ofNullable(fieldsOf(writer).get(name)))
                    .toList();
            List<Field> versions = index.versionsOf(written.isEmpty() ? index.named(name) : written);
            return new Lineage(
                    versions.stream().flatMap(Field::names).collect(Collectors.toUnmodifiableSet()),
                    new Types(content(written), content(versions)));
        });
    }

    private static List<DeclaredType> content(List<Field> fields) {
        return fields.stream()
                .flatMap(field -> field.types().stream())
                .distinct()
                .toList();
    }

    private Map<String, Field> fieldsOf(DeclaredType writer) {
        return declared.getOrDefault(writer, Map.of());
    }

    /**
     * Returns what stands for a field that an object lacks. Decoded JSON does not name the branch of a union, so all
     * branches that have exactly the {@code present} fields must agree.
     */
    public Optional<Substitute> substituteFor(String name, Set<String> present) {
        if (!names().contains(name)) {
            return Optional.empty();
        }
        List<Optional<Substitute>> found = types.written().stream()
                .filter(writer ->
                        declared.size() == 1 || fieldsOf(writer).keySet().equals(present))
                .map(writer -> substitutes.computeIfAbsent(new Absence(writer, name), this::resolve))
                .distinct()
                .toList();
        return found.size() == 1 ? found.get(0) : Optional.empty();
    }

    private Optional<Substitute> resolve(Absence absence) {
        Map<String, Field> written = fieldsOf(absence.writer());
        if (written.containsKey(absence.name())) {
            return Optional.empty(); // An optional field that is not set.
        }
        FieldIndex peers = new FieldIndex(versionsOf(absence.writer()));
        List<Field> versions =
                peers.versionsOf(peers.named(absence.name()).stream().limit(1).toList());
        return versions.stream()
                .flatMap(version -> Stream.ofNullable(written.get(version.name()))
                        .filter(own -> own.identities().equals(version.identities())))
                .<Substitute>map(own -> new Substitute.Renamed(own.name()))
                .findFirst()
                .or(() -> versions.stream()
                        .flatMap(version -> version.defaultJson().get().stream())
                        .findFirst()
                        .map(Substitute.Default::new));
    }

    /** Returns the versions of a type, newest first. A renamed type may keep its alias for only one version. */
    private List<DeclaredType> versionsOf(DeclaredType writer) {
        Set<DeclaredType> unrelated = new LinkedHashSet<>(types.versions());
        List<DeclaredType> related = new ArrayList<>(List.of(writer));
        for (int next = 0; next < related.size(); next++) {
            List<DeclaredType> found =
                    unrelated.stream().filter(related.get(next)::isVersionOf).toList();
            found.forEach(unrelated::remove);
            related.addAll(found);
        }
        return types.versions().stream()
                .filter(type -> !unrelated.contains(type))
                .toList();
    }
}
