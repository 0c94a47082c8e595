package io.millrace.feature;

import io.millrace.common.Outcome;
import io.millrace.metadata.TopicRegistration;
import io.millrace.service.Permissions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The queues of a cluster, for resource files. A queue is a share group and the topic that it consumes. A call to another broker
 * can fail a future with a {@code RequestRejectedException}. Implementations are thread-safe.
 */
public interface QueueRegistry {
    /** What a user chooses for a queue. An empty value keeps the current one, or the default. Immutable. */
    record Settings(String name, Optional<Integer> attempts, Optional<Long> backoffMs) {
        public static final String ATTEMPTS_KEY = "share.delivery.count.limit";
        public static final String BACKOFF_KEY = "share.retry.backoff.ms";
        public static final long MAX_BACKOFF_MS = 24 * 3_600_000L;

        /** Returns the chosen values as group configs. */
        public Map<String, String> asConfigs() {
            Map<String, String> configs = new TreeMap<>();
            attempts.ifPresent(value -> configs.put(ATTEMPTS_KEY, value.toString()));
            backoffMs.ifPresent(value -> configs.put(BACKOFF_KEY, value.toString()));
            return configs;
        }
    }

    /** What a deletion does, as sentences, the topics that it deletes, and what identifies these and the queue. Immutable. */
    record Deletion(List<String> changes, List<String> topics, String planId) {}

    /** Returns the configs of a topic that is created for a queue. */
    Map<String, String> topicConfigs(String name);

    /** Returns why the broker does not allow these settings, in their own terms. */
    Optional<String> settingsError(Settings settings);

    /** Returns all configs that a queue's group should have, given those that it has now. */
    Map<String, String> groupConfigs(Settings settings, Map<String, String> current);

    /** Returns whether a topic was created for the queue with its name. */
    boolean isOwnTopic(TopicRegistration topic);

    /** Returns the name of the topic that the broker creates for a queue's failed jobs. */
    String automaticDlq(String name);

    /** Returns the topics of a queue's share group, if it exists. Fails if the name is that of another type of group. */
    Future<List<String>> topicsOf(String name);

    /** Creates the share group of a queue whose topic and group configs exist, and returns its name. Repeating it changes nothing. */
    Future<Outcome<String>> createGroup(String name);

    /**
     * Deletes a queue, with the permissions of the caller.
     *
     * @param identify returns the plan ID for the identities of the affected topics, or rejects them
     */
    Future<Outcome<Deletion>> delete(
            String name,
            boolean keepTopic,
            Permissions caller,
            boolean dryRun,
            Function<List<Object>, String> identify);
}
