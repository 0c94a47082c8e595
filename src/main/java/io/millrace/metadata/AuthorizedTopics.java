package io.millrace.metadata;

import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable view of the topics that a caller is authorized to see. A lookup authorizes only the requested topic,
 * regardless of how many topics exist.
 */
final class AuthorizedTopics<K, V> extends AbstractMap<K, V> {
    private final Map<K, V> all;
    private final Function<V, String> nameOf;
    private final Access access;

    AuthorizedTopics(Map<K, V> all, Function<V, String> nameOf, Access access) {
        this.nameOf = nameOf;
        this.all = all;
        this.access = access;
    }

    private boolean isVisible(V topic) {
        return access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, nameOf.apply(topic));
    }

    @Override
    public @Nullable V get(Object key) {
        V topic = all.get(key);
        return topic != null && isVisible(topic) ? topic : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return all.entrySet().stream()
                        .filter(entry -> isVisible(entry.getValue()))
                        .iterator();
            }

            @Override
            public int size() {
                return (int)
                        all.values().stream().filter(topic -> isVisible(topic)).count();
            }
        };
    }
}
