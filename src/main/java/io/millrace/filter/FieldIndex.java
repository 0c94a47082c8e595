package io.millrace.filter;

import io.millrace.filter.DeclaredType.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The fields of several versions of a type, by name and by identity. Immutable. */
final class FieldIndex {
    private final Map<String, List<Field>> byName = new LinkedHashMap<>();
    private final Map<String, List<Field>> byIdentity = new HashMap<>();
    private final Set<String> names = Collections.unmodifiableSet(byName.keySet());

    FieldIndex(List<DeclaredType> newestFirst) {
        for (DeclaredType type : newestFirst) {
            for (Field field : type.fields()) {
                field.names().forEach(name -> add(byName, name, field));
                field.identities().forEach(identity -> add(byIdentity, identity, field));
            }
        }
    }

    private static void add(Map<String, List<Field>> index, String key, Field field) {
        index.computeIfAbsent(key, absent -> new ArrayList<>(1)).add(field);
    }

    Set<String> names() {
        return names;
    }

    /** Returns the fields with this name or alias, newest first. */
    List<Field> named(String name) {
        return byName.getOrDefault(name, List.of());
    }

    /** Returns these fields, followed by all that a chain of shared identities connects to them. May repeat a field. */
    List<Field> versionsOf(List<Field> fields) {
        List<Field> found = new ArrayList<>(fields);
        Set<String> followed = new HashSet<>();
        for (int next = 0; next < found.size(); next++) {
            for (String identity : found.get(next).identities()) {
                if (followed.add(identity)) {
                    found.addAll(byIdentity.getOrDefault(identity, List.of()));
                }
            }
        }
        return found;
    }
}
