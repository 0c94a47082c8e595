package io.millrace.metadata.topic;

import io.millrace.metadata.ClusterView;
import io.millrace.security.access.TopicLinks;
import java.util.List;

/** The links between topics in the current metadata. Thread-safe because it has no state of its own. */
public record ImageTopicLinks(ClusterView cluster, DlqSources sources) implements TopicLinks {
    @Override
    public String targetOf(String topic) {
        return ScheduleTopics.targetOf(cluster.image(), topic);
    }

    @Override
    public List<String> sourcesOf(String topic) {
        return sources.namesOf(cluster.image(), topic);
    }

    @Override
    public List<String> groupsOf(String topic) {
        return sources.groupsOf(cluster.image(), topic);
    }
}
