package io.millrace.cli.topic;

import io.millrace.cli.client.Topics;
import io.millrace.common.config.topic.ScheduleSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The views and schedule topics that Kafka's protocol shows, for a deletion whose plan the broker cannot provide. Confined to its command. */
final class DependentTopics {
    /** Each topic adds several kilobytes to the response. */
    private static final int TOPICS_PER_REQUEST = 200;

    private final Map<String, String> topicsByView = new TreeMap<>();
    private final Map<String, String> targetsBySchedule = new TreeMap<>();

    private DependentTopics() {}

    /** Finds those whose configs the user may describe. */
    static DependentTopics find(Admin admin) throws InterruptedException, ExecutionException {
        return among(admin, admin.listTopics().names().get());
    }

    static DependentTopics among(Admin admin, Collection<String> names)
            throws InterruptedException, ExecutionException {
        List<ConfigResource> all = names.stream().map(Topics::resource).toList();
        DependentTopics found = new DependentTopics();
        for (int from = 0; from < all.size(); from += TOPICS_PER_REQUEST) {
            found.add(admin, all.subList(from, Math.min(all.size(), from + TOPICS_PER_REQUEST)));
        }
        return found;
    }

    private void add(Admin admin, List<ConfigResource> topics) throws InterruptedException, ExecutionException {
        for (var topic : admin.describeConfigs(topics).values().entrySet()) {
            try {
                String name = topic.getKey().name();
                Config config = topic.getValue().get();
                value(config, "view.of").ifPresent(of -> topicsByView.put(name, of));
                value(config, ScheduleSettings.TARGET_KEY).ifPresent(target -> targetsBySchedule.put(name, target));
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof TopicAuthorizationException
                        || failed.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw failed;
                }
            }
        }
    }

    static Optional<String> value(Config config, String key) {
        return Optional.ofNullable(config.get(key))
                .map(ConfigEntry::value)
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }

    boolean isView(String name) {
        return topicsByView.containsKey(name);
    }

    /** Returns whether this is a view of one of the topics. */
    boolean isViewOf(String name, Set<String> topics) {
        return isView(name) && topics.contains(topicsByView.get(name));
    }

    /** Lists the views that are deleted, because they or their topics were named. */
    List<String> viewPlan(Set<String> deleted) {
        List<String> plan = new ArrayList<>();
        topicsByView.forEach((view, topic) -> {
            if (deleted.contains(topic)) {
                plan.add("  " + view + ": deleted with its topic " + topic);
            } else if (deleted.contains(view)) {
                plan.add("  " + view + ": the records stay in topic " + topic);
            }
        });
        if (!plan.isEmpty()) {
            plan.add(0, "These views and their committed offsets will be deleted:");
        }
        return plan;
    }

    /** Lists the schedule topics that are deleted or lose their target. */
    List<String> schedulePlan(Set<String> deleted) {
        List<String> plan = new ArrayList<>();
        targetsBySchedule.forEach((schedule, target) -> {
            if (deleted.contains(schedule)) {
                plan.add("  " + schedule + ": its pending records are deleted, and never reach " + target);
            } else if (deleted.contains(target)) {
                plan.add("  " + schedule + ": rejects new records until " + target
                        + " is created again. Pending records go to "
                        + ScheduleSettings.deadLetterTopic(schedule) + " once they are due and "
                        + ScheduleSettings.DELIVERY_TIMEOUT_KEY + " has passed");
            }
        });
        if (!plan.isEmpty()) {
            plan.add(
                    0,
                    "These schedule topics will stop delivering. 'millrace schedule list' counts their pending records:");
        }
        return plan;
    }
}
