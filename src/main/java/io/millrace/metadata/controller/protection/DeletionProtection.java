package io.millrace.metadata.controller.protection;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.Map;
import java.util.Optional;

/** Rejects the requests that would delete a protected topic or its records, whichever API they come from. Stateless. */
public final class DeletionProtection {
    public static final String KEY = TopicConfig.DELETION_PROTECTION_KEY;

    private DeletionProtection() {}

    /** Returns whether these are the overrides of a protected topic or view. */
    public static boolean isEnabled(Map<String, String> overrides) {
        return Boolean.parseBoolean(overrides.getOrDefault(KEY, "").trim());
    }

    /** Returns why a topic or view must not be deleted. The error does not name a view, which the caller may not be allowed to see. */
    public static Optional<OperationError> deletionError(ClusterImage image, TopicRegistration topic) {
        return error(topic, "it cannot be deleted")
                .or(() -> image.views().of(topic.id()).stream()
                        .filter(view -> isEnabled(view.overrides()))
                        .findAny()
                        .map(view -> new OperationError(
                                Reason.POLICY_VIOLATION,
                                "Topic %s cannot be deleted, because one of its views has deletion protection. First set %s=false on its views."
                                        .formatted(topic.name(), KEY))));
    }

    /** Returns why the records of a topic must not be deleted by offset. Coordinators may still trim their own logs. */
    public static Optional<OperationError> recordDeletionError(TopicRegistration topic) {
        return InternalTopics.isReplayed(topic.name())
                ? Optional.empty()
                : error(topic, "its records cannot be deleted");
    }

    /** Returns why a topic must not change from one effective config to another. */
    public static Optional<OperationError> configError(TopicRegistration topic, TopicConfig before, TopicConfig after) {
        if (after.expiresMoreThan(before)) {
            return error(topic, "its retention cannot be reduced");
        }
        if (after.cleanupCompact() && !before.cleanupCompact()) {
            return error(topic, "compaction cannot be enabled");
        }
        return before.tier().enabled() && after.tier().deletesRemoteData()
                ? error(topic, "its records in remote storage cannot be deleted")
                : Optional.empty();
    }

    /** Returns why the defaults that protected topics inherit must not change from one broker config to another. */
    public static Optional<OperationError> defaultsError(ClusterImage image, BrokerConfig before, BrokerConfig after) {
        return topicThatLoses(image, before, after)
                .map(name -> new OperationError(
                        Reason.POLICY_VIOLATION,
                        "Topic " + name + " has deletion protection, and would lose records with this default."
                                + " First set the current value on every protected topic that inherits it."));
    }

    /** Returns the first protected topic that would lose records if the broker config changed. */
    static Optional<String> topicThatLoses(ClusterImage image, BrokerConfig before, BrokerConfig after) {
        if (TopicConfig.of(before, Map.of()).equals(TopicConfig.of(after, Map.of()))) {
            return Optional.empty();
        }
        return image.topicsByName().values().stream()
                .filter(topic -> isEnabled(topic.overrides())
                        && configError(
                                        topic,
                                        EffectiveConfigs.ofTopic(before, topic),
                                        EffectiveConfigs.ofTopic(after, topic))
                                .isPresent())
                .map(TopicRegistration::name)
                .min(String::compareTo);
    }

    /** Returns an error if the topic is protected. {@code consequence} is a clause that says what is rejected. */
    public static Optional<OperationError> error(TopicRegistration topic, String consequence) {
        return isEnabled(topic.overrides())
                ? Optional.of(new OperationError(
                        Reason.POLICY_VIOLATION,
                        "Topic %s has deletion protection, so %s. To proceed anyway, first unprotect the topic: millrace topic alter %s -c %s=false"
                                .formatted(topic.name(), consequence, topic.name(), KEY)))
                : Optional.empty();
    }
}
