package io.millrace.cli.topic;

import io.millrace.cli.client.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The part of a deletion plan that concerns views. Stateless. */
final class ViewPlans {
    /** Each topic adds several kilobytes to the response. */
    private static final int TOPICS_PER_REQUEST = 200;

    private ViewPlans() {}

    /** Returns the topic of each view whose configs the user may describe. */
    static Map<String, String> topicsByView(Admin admin) throws InterruptedException, ExecutionException {
        List<ConfigResource> all =
                admin.listTopics().names().get().stream().map(Topics::resource).toList();
        Map<String, String> views = new TreeMap<>();
        for (int from = 0; from < all.size(); from += TOPICS_PER_REQUEST) {
            addViews(admin, all.subList(from, Math.min(all.size(), from + TOPICS_PER_REQUEST)), views);
        }
        return views;
    }

    private static void addViews(Admin admin, List<ConfigResource> topics, Map<String, String> views)
            throws InterruptedException, ExecutionException {
        for (var topic : admin.describeConfigs(topics).values().entrySet()) {
            try {
                ConfigEntry of = topic.getValue().get().get("view.of");
                if (of != null && of.value() != null && !of.value().isBlank()) {
                    views.put(topic.getKey().name(), of.value());
                }
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof TopicAuthorizationException
                        || failed.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw failed;
                }
            }
        }
    }

    /** Lists the views that are deleted, because they or their topics were named. */
    static List<String> deletion(Set<String> deleted, Map<String, String> topicsByView) {
        List<String> plan = new ArrayList<>();
        topicsByView.forEach((view, topic) -> {
            if (deleted.contains(topic)) {
                plan.add("  " + view + ": deleted with its topic " + topic);
            } else if (deleted.contains(view)) {
                plan.add("  " + view + ": the records stay in topic " + topic);
            }
        });
        if (!plan.isEmpty()) {
            plan.add(0, "These views and their committed offsets will be permanently deleted:");
        }
        return plan;
    }
}
