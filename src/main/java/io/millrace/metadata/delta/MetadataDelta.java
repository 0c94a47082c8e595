package io.millrace.metadata.delta;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What changed between two metadata images, which may be any number of commits apart. Immutable.
 *
 * <p>Images share what a commit has not touched, so computing a delta costs in proportion to the change. An image from a
 * snapshot shares nothing and is compared in full, with an equally exact result. In the delta from the empty image,
 * which a broker applies at startup, everything is new.
 *
 * @param deletedTopics the topics that only the previous image has. A topic that was deleted and created again has a new
 *     ID, so its name is also in {@code changedTopics}.
 * @param changedTopics the topics that are new, or whose partitions or config overrides have changed, in no particular order
 * @param changedBrokers the IDs of the brokers that were registered or unregistered, or whose registration has changed
 */
public record MetadataDelta(
        ClusterImage previous,
        ClusterImage current,
        List<TopicRegistration> deletedTopics,
        List<TopicDelta> changedTopics,
        Set<Integer> changedBrokers) {

    public static MetadataDelta between(ClusterImage previous, ClusterImage current) {
        List<TopicRegistration> deleted = new ArrayList<>();
        List<TopicDelta> changed = new ArrayList<>();
        Map<TopicId, TopicRegistration> topics = current.topicsById();
        PersistentMap.copyOf(topics)
                .forEachChangeSince(
                        PersistentMap.copyOf(previous.topicsById()),
                        older -> {
                            if (!topics.containsKey(older.id())) {
                                deleted.add(older);
                            }
                        },
                        newer -> {
                            TopicDelta topic = TopicDelta.between(previous.topic(newer.id()), newer);
                            if (!topic.isEmpty()) {
                                changed.add(topic);
                            }
                        });
        return new MetadataDelta(
                previous,
                current,
                Collections.unmodifiableList(deleted),
                Collections.unmodifiableList(changed),
                changedBrokers(previous.brokers(), current.brokers()));
    }

    private static Set<Integer> changedBrokers(
            Map<Integer, BrokerRegistration> before, Map<Integer, BrokerRegistration> after) {
        if (before.equals(after)) {
            return Set.of();
        }
        Set<Integer> changed = new HashSet<>(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(id -> before.containsKey(id) && before.get(id).equals(after.get(id)));
        return Set.copyOf(changed);
    }

    /** Returns the deleted topics, followed by the deleted views as clients saw them. */
    public List<TopicRegistration> deletedTopicsAndViews() {
        List<TopicRegistration> deleted = new ArrayList<>(deletedTopics);
        forEachViewChange(
                older -> {
                    if (!current.views().byId().containsKey(older.id())) {
                        deleted.add(previous.views().asTopic(older));
                    }
                },
                newer -> {});
        return deleted;
    }

    /** Returns the previous registrations of the topics that were deleted and then restored under another name. */
    public List<TopicRegistration> renamedTopics() {
        return changedTopics.stream()
                .flatMap(topic ->
                        topic
                                .previous()
                                .filter(before ->
                                        !before.name().equals(topic.current().name()))
                                .stream())
                .toList();
    }

    /** Returns whether a view has been created. */
    public boolean hasNewViews() {
        List<ViewRegistration> changed = new ArrayList<>();
        forEachViewChange(older -> {}, changed::add);
        return changed.stream().anyMatch(view -> !previous.views().byId().containsKey(view.id()));
    }

    private void forEachViewChange(Consumer<ViewRegistration> older, Consumer<ViewRegistration> newer) {
        PersistentMap.copyOf(current.views().byId())
                .forEachChangeSince(PersistentMap.copyOf(previous.views().byId()), older, newer);
    }

    /** Returns whether a dynamic broker config has changed. These are also the defaults of all topics and groups. */
    public boolean brokerConfigsChanged() {
        return !previous.dynamicConfigs()
                .brokers()
                .equals(current.dynamicConfigs().brokers());
    }
}
