package io.millrace.feature.mirror.controller;

import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.mirror.MirrorLink;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The rules that keep a schedule topic and its target together. Stateless. */
public final class MirroredSchedules {
    private MirroredSchedules() {}

    /** Returns why a link cannot mirror a topic; empty for an ordinary topic. */
    static Optional<String> mirrorError(ClusterImage image, MirrorLink link, SourceTopic topic) {
        String target = ScheduleSettings.targetOf(topic.configs());
        if (target.isEmpty()) {
            return Optional.empty();
        }
        if (!link.topics().matches(target)) {
            return Optional.of(
                    "%s is a schedule topic, and the link does not mirror its target %s. Add the target to the link, or exclude %1$s."
                            .formatted(topic.name(), target));
        }
        return image.topic(topic.id())
                .filter(here -> !ScheduleSettings.isEnabled(here.overrides()))
                .map(
                        here -> here.name() + " is a schedule topic in the source cluster, but was created here as an"
                                + " ordinary topic while its configs could not be read. Delete it, and mirror it with a new link.");
    }

    /** Returns why these topics cannot be promoted without others: due records would be left behind, or sent to a read-only topic. */
    public static Optional<String> promotionError(ClusterImage image, String link, Predicate<String> promoted) {
        List<TopicRegistration> topics = MirrorDecisions.mirroringTopics(image, link);
        Set<String> names = topics.stream().map(TopicRegistration::name).collect(Collectors.toSet());
        for (TopicRegistration topic : topics) {
            String target = ScheduleSettings.targetOf(topic.overrides());
            if (names.contains(target) && promoted.test(target) != promoted.test(topic.name())) {
                return Optional.of(
                        "Schedule topic %s and its target %s must be promoted together. Specify both, or use --all."
                                .formatted(topic.name(), target));
            }
        }
        return Optional.empty();
    }
}
