package io.millrace.metadata;

import io.millrace.security.access.Access;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable view of the topics that a caller is authorized to see. A lookup authorizes only the requested topic,
 * regardless of how many topics exist.
 */
final class AuthorizedTopics<K> extends AbstractMap<K, TopicRegistration> {
    private final Map<K, TopicRegistration> all;
    private final Access access;

    AuthorizedTopics(Map<K, TopicRegistration> all, Access access) {
        this.all = all;
        this.access = access;
    }

    private boolean isVisible(TopicRegistration topic) {
        return access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name());
    }

    @Override
    public @Nullable TopicRegistration get(Object key) {
        TopicRegistration topic = all.get(key);
        return topic != null && isVisible(topic) ? topic : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<K, TopicRegistration>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, TopicRegistration>> iterator() {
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
