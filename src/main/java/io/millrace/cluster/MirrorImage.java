package io.millrace.cluster;

import io.millrace.common.PersistentMap;
import io.millrace.common.TopicId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The links to other clusters, and the topics that came by them. Immutable.
 *
 * <p>A topic that was deleted here is still in it, so that it does not come again by itself.
 */
public record MirrorImage(Map<String, MirrorLink> links, Map<TopicId, MirrorTopic> topics) {
    public static final MirrorImage NONE = new MirrorImage(Map.of(), PersistentMap.empty());

    /** The link from which a topic gets its records now, if it is a mirror. */
    public Optional<MirrorLink> sourceOf(TopicId topic) {
        MirrorTopic known = topics.get(topic);
        return known == null || !known.follows() ? Optional.empty() : Optional.ofNullable(links.get(known.link()));
    }

    /** First producer id that this cluster may give to its own producers. */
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
