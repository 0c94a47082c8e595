package io.millrace.feature.mirror.runtime;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.runtime.MirrorSource.PerGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Matches the source's views with those of this cluster. A view has the offsets of its topic, so its committed offsets are valid in the
 * view of the same name over the mirror of that topic. Confined to one context.
 */
final class SourceViews {
    /** Spares the source a request in each round for the topics that the link leaves out. */
    private static final long REFRESH_MS = 60_000;

    private final ClusterView cluster;
    private final Clock clock;

    /** By link. */
    private final Map<String, Described> described = new HashMap<>();

    /** @param topicOf the topic of each view, and the empty string for a topic; lacks the names whose configs could not be read */
    private record Described(Set<String> names, Map<String, String> topicOf, long atMs) {}

    SourceViews(ClusterView cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    void retain(Set<String> links) {
        described.keySet().retainAll(links);
    }

    void invalidate(String link) {
        described.remove(link);
    }

    /** Returns whether a topic is a mirror topic of the link, or a view of one. */
    boolean isMirrored(MirrorLink link, String name) {
        ClusterImage image = cluster.image();
        return image.topic(name)
                .flatMap(topic -> image.mirrors().sourceOf(image.logIdOf(topic)))
                .filter(from -> from.name().equals(link.name()))
                .isPresent();
    }

    /** Returns the topic that a view of this cluster reads. Any other name is returned unchanged. */
    String topicOf(String name) {
        return cluster.image()
                .topic(name)
                .map(topic -> topic.overrides().get(ViewRegistration.OF))
                .filter(topic -> !topic.isBlank())
                .map(String::strip)
                .orElse(name);
    }

    /** Keeps the offsets that are valid here. A group that would lose its position in a view of a mirrored topic gets an error. */
    Future<PerGroup<Map<TopicPartition, RemoteOffset>>> match(
            MirrorLink link, MirrorSource source, PerGroup<Map<TopicPartition, RemoteOffset>> offsets) {
        Set<String> others = offsets.found().values().stream()
                .flatMap(ofGroup -> ofGroup.keySet().stream())
                .map(TopicPartition::topic)
                .distinct()
                .filter(name -> !isMirrored(link, name) || isView(name))
                .collect(Collectors.toSet());
        return describe(link, source, others).map(there -> {
            var matched =
                    new PerGroup<Map<TopicPartition, RemoteOffset>>(new HashMap<>(), new TreeMap<>(offsets.failed()));
            offsets.found().forEach((group, ofGroup) -> {
                Map<TopicPartition, RemoteOffset> valid = new HashMap<>();
                ofGroup.forEach((partition, position) -> {
                    String name = partition.topic();
                    if (!others.contains(name) || (isView(name) && topicOf(name).equals(there.get(name)))) {
                        valid.put(partition, position);
                    } else {
                        error(link, name, there)
                                .ifPresent(error -> matched.failed().putIfAbsent(group, error));
                    }
                });
                matched.found().put(group, valid);
            });
            return matched;
        });
    }

    private boolean isView(String name) {
        return cluster.image().topic(name).filter(TopicRegistration::isView).isPresent();
    }

    private Optional<String> error(MirrorLink link, String name, Map<String, String> there) {
        String topic = there.get(name);
        if (topic == null) {
            return isMirrored(link, name)
                    ? Optional.of(MirrorTopicReconciler.unreadableConfigsMessage(name))
                    : Optional.empty();
        }
        return isMirrored(link, topic)
                ? Optional.of(
                        "It reads the view %s of %s. Create that view in this cluster, or exclude the group from the link."
                                .formatted(name, topic))
                : Optional.empty();
    }

    private Future<Map<String, String>> describe(MirrorLink link, MirrorSource source, Set<String> names) {
        if (names.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        long nowMs = clock.monotonicMs();
        Described last = described.get(link.name());
        if (last != null && nowMs - last.atMs() < REFRESH_MS && last.names().containsAll(names)) {
            return Future.succeededFuture(last.topicOf());
        }
        return source.topics(names::contains).map(found -> {
            Map<String, String> topicOf = new HashMap<>();
            found.stream()
                    .filter(topic -> !topic.settings().isEmpty())
                    .forEach(topic -> topicOf.put(
                            topic.name(),
                            topic.settings()
                                    .getOrDefault(ViewRegistration.OF, "")
                                    .strip()));
            described.put(link.name(), new Described(names, topicOf, nowMs));
            return topicOf;
        });
    }
}
