package io.millrace.feature.mirror.runtime;

import io.millrace.feature.mirror.compare.Difference.Check;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.NameFilter;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a verification compares. Immutable.
 *
 * @param cutOver whether the topics are about to be promoted: clients of the source must have stopped, and promoted topics are left out
 * @param quietMs how long a partition must have had no writes before a cut-over; empty to derive that from its recent writes
 */
public record VerifyScope(NameFilter topics, Set<Check> skipped, boolean cutOver, Optional<Long> quietMs) {
    public boolean includes(Check check) {
        return !skipped.contains(check) && (cutOver || (check != Check.PRODUCERS && check != Check.GROUPS));
    }

    List<TopicRegistration> mirrored(ClusterImage image, String link) {
        return selected(MirrorDecisions.mirroringTopics(image, link));
    }

    List<TopicRegistration> promoted(ClusterImage image, String link) {
        return cutOver ? List.of() : selected(UnmirroredRecordsMonitor.promoted(image, link));
    }

    private List<TopicRegistration> selected(List<TopicRegistration> all) {
        return all.stream().filter(topic -> topics.matches(topic.name())).toList();
    }
}
