package io.millrace.metadata;

import io.millrace.common.OperationError;
import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.mirror.MirrorLink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The mirror links to other clusters, and the topics mirrored through them. Immutable.
 *
 * <p>A topic that was deleted locally keeps its entry, so that it is not mirrored again automatically.
 */
public record MirrorImage(Map<String, MirrorLink> links, Map<TopicId, MirrorTopic> topics) {
    public static final MirrorImage NONE = new MirrorImage(Map.of(), PersistentMap.empty());

    /** Returns the link that the topic currently replicates from, if it is a mirror topic. */
    public Optional<MirrorLink> sourceOf(TopicId topic) {
        MirrorTopic known = topics.get(topic);
        return known == null || !known.mirroring() ? Optional.empty() : Optional.ofNullable(links.get(known.link()));
    }

    /** Returns the error for client writes if the topic is a mirror topic. */
    public Optional<OperationError> readOnlyError(TopicRegistration topic) {
        return sourceOf(topic.id())
                .map(link -> new OperationError(
                        OperationError.Reason.POLICY_VIOLATION,
                        topic.name() + " is a read-only mirror of the topic at " + link.address()
                                + "; run 'millrace mirror promote " + topic.name() + "' to make it writable"));
    }

    /** Returns the first producer ID that this cluster may allocate to its own producers. */
    public long firstProducerId() {
        return links.values().stream()
                .map(MirrorLink::firstProducerId)
                .max(Comparator.naturalOrder())
                .orElse(0L);
    }

    MirrorImage with(MirrorLink link) {
        Map<String, MirrorLink> more = new HashMap<>(links);
        more.put(link.name(), link);
        return new MirrorImage(Map.copyOf(more), topics);
    }

    MirrorImage without(String link) {
        Map<String, MirrorLink> fewer = new HashMap<>(links);
        fewer.remove(link);
        PersistentMap<TopicId, MirrorTopic> left = PersistentMap.copyOf(topics);
        List<TopicId> gone = topics.entrySet().stream()
                .filter(entry -> entry.getValue().link().equals(link))
                .map(Map.Entry::getKey)
                .toList();
        for (TopicId topic : gone) {
            left = left.without(topic);
        }
        return new MirrorImage(Map.copyOf(fewer), left);
    }

    MirrorImage with(TopicId topic, MirrorTopic as) {
        return new MirrorImage(links, PersistentMap.copyOf(topics).with(topic, as));
    }
}
