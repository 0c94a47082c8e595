package io.millrace.coordinator.group;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.common.TopicCatalog;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Topics by hand; each has an id made of its number. */
final class FakeTopics implements TopicCatalog {
    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private final Set<TopicId> renamed = new HashSet<>();
    private final Map<TopicId, Topic> deleted = new LinkedHashMap<>();
    private long created;
    private long version;

    static FakeTopics none() {
        return new FakeTopics();
    }

    FakeTopics with(String name, int partitionCount) {
        TopicId id = byName(name).map(Topic::id).orElseGet(() -> new TopicId(7, ++created));
        version++;
        topics.put(name, new Topic(id, name, partitionCount));
        return this;
    }

    void remove(String name) {
        version++;
        topics.remove(name);
    }

    void restoreAs(String name, String newName) {
        Topic topic = byName(name).orElseThrow();
        remove(name);
        topics.put(newName, new Topic(topic.id(), newName, topic.partitionCount()));
        renamed.add(topic.id());
    }

    /** Deletes a topic so that it can be restored. */
    void delete(String name) {
        byName(name).ifPresent(topic -> deleted.put(topic.id(), topic));
        remove(name);
    }

    void restore(TopicId id, String name) {
        version++;
        topics.put(name, new Topic(id, name, restorable(id).orElseThrow().partitionCount()));
        deleted.remove(id);
    }

    @Override
    public Optional<Topic> restorable(TopicId id) {
        return Optional.ofNullable(deleted.get(id));
    }

    @Override
    public boolean anyRenamed(Set<TopicId> ids) {
        return ids.stream().anyMatch(renamed::contains);
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public Optional<Topic> byName(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    @Override
    public Optional<Topic> byId(TopicId id) {
        return topics.values().stream().filter(topic -> topic.id().equals(id)).findFirst();
    }

    @Override
    public Collection<Topic> all() {
        return topics.values();
    }
}
