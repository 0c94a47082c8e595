package io.millrace.coordinator.group.service;

import io.millrace.common.TopicId;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The topics of the latest image, for the coordinators of groups. Thread-safe because it publishes an immutable image through
 * one volatile reference.
 */
public final class ImageTopicCatalog implements TopicCatalog, ImageListener {
    private volatile Topics topics = new Topics(0, ClusterState.empty(-1).image());

    private record Topics(long version, ClusterImage image) {}

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        ClusterImage current = delta.current();
        // A new version makes every group hash its subscriptions again, which a leader or ISR change does not require.
        boolean changed = !delta.deletedTopicsAndViews().isEmpty()
                || delta.hasNewViews()
                || delta.changedTopics().stream().anyMatch(TopicDelta::nameOrSizeChanged);
        topics = new Topics(topics.version() + (changed ? 1 : 0), current);
        return Future.succeededFuture();
    }

    @Override
    public long version() {
        return topics.version();
    }

    @Override
    public Optional<Topic> byName(String name) {
        return topics.image().topic(name).map(ImageTopicCatalog::topic);
    }

    @Override
    public Optional<Topic> byId(TopicId id) {
        return topics.image().topic(id).map(ImageTopicCatalog::topic);
    }

    @Override
    public boolean isView(TopicId id) {
        return topics.image().views().byId().containsKey(id);
    }

    @Override
    public boolean anyRenamed(Set<TopicId> ids) {
        ClusterImage image = topics.image();
        return !image.deletions().states().swappedIds().isEmpty()
                && ids.stream().anyMatch(id -> !image.publicId(id).equals(id));
    }

    @Override
    public Optional<Topic> restorable(TopicId id) {
        return topics.image().deletions().findRestorable(id).map(ImageTopicCatalog::topic);
    }

    @Override
    public Collection<Topic> all() {
        return topics.image().topicsAndViews().map(ImageTopicCatalog::topic).toList();
    }

    @Override
    public Set<String> racksOf(TopicId id, int partition) {
        ClusterImage current = topics.image();
        TopicRegistration topic = current.topic(id).orElse(null);
        Set<String> racks = new HashSet<>();
        if (topic != null && partition < topic.partitions().size()) {
            for (int replica : topic.partitions().get(partition).replicas()) {
                Optional.ofNullable(current.brokers().get(replica))
                        .flatMap(BrokerRegistration::rack)
                        .ifPresent(racks::add);
            }
        }
        return racks;
    }

    private static Topic topic(TopicRegistration registration) {
        return new Topic(
                registration.id(),
                registration.name(),
                registration.partitions().size());
    }
}
