package io.millrace.feature.mirror.runtime;

import io.millrace.common.Outcome;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.controller.SourceTopic;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates mirror topics for a link, including for topics created at the source later, and applies the source's changes
 * to them. Runs on the controller.
 *
 * <p>Owned by the context that starts it.
 */
final class MirrorTopicReconciler {
    private static final Logger log = LoggerFactory.getLogger(MirrorTopicReconciler.class);

    private final MetadataCommands metadata;
    private final MirrorDecisions decisions;
    private final int maxPartitions;

    /** The source's configs at the last poll, by link and topic, to detect changes. */
    private final Map<String, Map<String, Map<String, String>>> seen = new HashMap<>();

    /** The errors that keep topics from being mirrored, by link and topic. */
    private final Map<String, Map<String, String>> errors = new ConcurrentHashMap<>();

    MirrorTopicReconciler(MetadataCommands metadata, MirrorDecisions decisions, int maxPartitions) {
        this.metadata = metadata;
        this.decisions = decisions;
        this.maxPartitions = maxPartitions;
    }

    /** Returns the errors that this broker found for a link's topics. Callable from any thread. */
    Map<String, String> errors(String link) {
        return errors.getOrDefault(link, Map.of());
    }

    void retain(Set<String> links) {
        seen.keySet().retainAll(links);
        errors.keySet().retainAll(links);
    }

    /** Drops a link's state, which becomes stale once another broker is the controller. */
    void forget(String link) {
        seen.remove(link);
        errors.remove(link);
    }

    /** Polls the source once. */
    Future<Void> poll(MirrorLink link, MirrorSource source) {
        return source.topics(link.topics()::matches)
                .compose(found -> mirror(link.name(), found))
                .otherwise(failed -> {
                    String why = MirrorSourceException.messageOf(failed);
                    if (!source.isClosed()) {
                        recordErrors(link.name(), Map.of("", why));
                    }
                    return null;
                });
    }

    private Future<Void> mirror(String link, List<RemoteTopic> found) {
        Map<String, Map<String, String>> before = seen.getOrDefault(link, Map.of());
        List<SourceTopic> topics = new ArrayList<>();
        Map<String, Map<String, String>> now = new HashMap<>();
        for (RemoteTopic topic : found) {
            // A failure to read configs must not hide a change, or look like one, at the next poll.
            Map<String, String> known = topic.settings().isEmpty() ? before.get(topic.name()) : topic.settings();
            if (known != null) {
                now.put(topic.name(), known);
            }
            topics.add(sourceTopic(topic, changed(before.get(topic.name()), topic.settings())));
        }
        Map<String, String> refused = new HashMap<>();
        Future<Void> all = Future.succeededFuture();
        for (List<SourceTopic> some : splitIntoBatches(topics)) {
            all = all.compose(done -> metadata.submit(state -> decisions.mirror(state, link, some, false)))
                    .map(outcome -> {
                        recordErrors(some, outcome, refused);
                        return null;
                    });
        }
        return all.onSuccess(done -> {
            // A change that was not committed must be found again.
            now.replaceAll((topic, configs) -> refused.containsKey("") || refused.containsKey(topic)
                    ? before.getOrDefault(topic, configs)
                    : configs);
            seen.put(link, now);
            found.stream()
                    .filter(topic -> topic.settings().isEmpty())
                    .forEach(topic -> refused.putIfAbsent(topic.name(), unreadableConfigsMessage(topic.name())));
            recordErrors(link, refused);
        });
    }

    static String unreadableConfigsMessage(String topic) {
        return "The configs of " + topic
                + " cannot be read at the source, so they are not mirrored. The link's user needs"
                + " DESCRIBE_CONFIGS on the topic.";
    }

    static SourceTopic sourceTopic(RemoteTopic topic, Set<String> changed) {
        return new SourceTopic(
                topic.id(), topic.name(), topic.partitions(), topic.replicationFactor(), topic.settings(), changed);
    }

    private static Set<String> changed(@Nullable Map<String, String> before, Map<String, String> now) {
        return before == null || now.isEmpty() ? Set.of() : SourceTopic.changed(before, now);
    }

    /** Too many new partitions in one commit would block other work for too long. */
    private List<List<SourceTopic>> splitIntoBatches(List<SourceTopic> topics) {
        List<List<SourceTopic>> parts = new ArrayList<>();
        List<SourceTopic> part = new ArrayList<>();
        int partitions = 0;
        for (SourceTopic topic : topics) {
            if (!part.isEmpty() && partitions + topic.partitions() > maxPartitions) {
                parts.add(part);
                part = new ArrayList<>();
                partitions = 0;
            }
            part.add(topic);
            partitions += topic.partitions();
        }
        parts.add(part);
        return parts;
    }

    private static void recordErrors(
            List<SourceTopic> topics, Outcome<List<Outcome<String>>> outcome, Map<String, String> refused) {
        if (outcome instanceof Outcome.Refused<List<Outcome<String>>> none) {
            refused.put("", none.error().message());
            return;
        }
        List<Outcome<String>> each = outcome.orElseThrow();
        for (int index = 0; index < each.size(); index++) {
            if (each.get(index) instanceof Outcome.Refused<String> no) {
                refused.put(topics.get(index).name(), no.error().message());
            }
        }
    }

    private void recordErrors(String link, Map<String, String> now) {
        Map<String, String> before = errors.put(link, Map.copyOf(now));
        now.forEach((topic, why) -> {
            if (before == null || !why.equals(before.get(topic))) {
                if (topic.isEmpty()) {
                    log.warn("Link {} cannot mirror new topics: {}", link, why);
                } else {
                    log.warn("Error mirroring topic {} on link {}: {}", topic, link, why);
                }
            }
        });
    }
}
