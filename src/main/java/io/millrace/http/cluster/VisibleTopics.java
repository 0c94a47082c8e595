package io.millrace.http.cluster;

import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;

/** Looks up the topics that requests name. Stateless. */
public final class VisibleTopics {
    private VisibleTopics() {}

    /** Returns a topic, or rejects the request if it does not exist or is hidden from the caller. */
    public static TopicRegistration require(ClusterView cluster, String name, CallerPermissions caller) {
        return cluster.image()
                .visibleTo(caller.access())
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND,
                        "Topic '" + name + "' does not exist. Check the name against the list of topics."));
    }
}
