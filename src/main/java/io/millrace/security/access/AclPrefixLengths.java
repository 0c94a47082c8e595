package io.millrace.security.access;

import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The distinct lengths of the prefixed ACL patterns, computed on first use. A request may contain 100,000 names of any
 * length, and only prefixes of these lengths are looked up for each. Thread-safe: racing threads compute the same
 * result. This is derived state of {@link AclSet}, so all instances are equal.
 */
final class AclPrefixLengths {
    private volatile Map<ResourceKind, SortedSet<Integer>> lengths = Map.of();

    /** Returns the prefix lengths for a resource type, in ascending order. */
    SortedSet<Integer> lengths(ResourceKind kind, Collection<ResourcePattern> patterns) {
        Map<ResourceKind, SortedSet<Integer>> known = lengths;
        if (known.isEmpty()) {
            known = new EnumMap<>(ResourceKind.class);
            for (ResourceKind each : ResourceKind.values()) {
                known.put(each, new TreeSet<>());
            }
            for (ResourcePattern pattern : patterns) {
                if (pattern.prefixed()) {
                    known.getOrDefault(pattern.kind(), new TreeSet<>())
                            .add(pattern.name().length());
                }
            }
            lengths = known;
        }
        return known.getOrDefault(kind, new TreeSet<>());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AclPrefixLengths;
    }

    @Override
    public int hashCode() {
        return 1;
    }
}
