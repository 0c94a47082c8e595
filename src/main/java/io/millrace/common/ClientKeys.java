package io.millrace.common;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Unmodifiable copies of collections whose keys a client chose. {@link Map#copyOf} and {@link Set#copyOf} take
 * quadratic time if the keys collide. Stateless.
 */
public final class ClientKeys {
    private ClientKeys() {}

    public static <K extends Comparable<K>, V> Map<K, V> copyOf(Map<K, V> map) {
        return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new HashMap<>(map));
    }

    public static <K extends Comparable<K>> Set<K> copyOf(Collection<K> keys) {
        return Collections.unmodifiableSet(new HashSet<>(keys));
    }
}
