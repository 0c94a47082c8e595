package io.millrace.feature.iceberg.table;

import java.util.HashSet;
import java.util.Set;

/**
 * The registry schemas that a table's columns and rejection reasons come from, each as its ID or GUID in text. Only users who may see all of them
 * may see the table's contents. Stateless.
 */
public final class SourceSchemas {
    public static final int MAX = 1_000;

    /** Stands for any schema, in a table that has used more than {@value #MAX}. */
    public static final String ANY = "*";

    private SourceSchemas() {}

    public static Set<String> union(Set<String> one, Set<String> other) {
        Set<String> all = new HashSet<>(one);
        all.addAll(other);
        return all.size() > MAX || all.contains(ANY) ? Set.of(ANY) : all;
    }
}
