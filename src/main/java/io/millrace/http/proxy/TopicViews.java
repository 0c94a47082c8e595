package io.millrace.http.proxy;

import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;

/** Resolves the topics and partitions in requests. Its only state is the cluster view. */
public final class TopicViews {
    private final ClusterView cluster;

    public TopicViews(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** Returns the metadata visible to the caller. */
    public ClusterImage image(ApiRequest request) {
        return cluster.image().visibleTo(request.permissions().access());
    }

    /** The topic in the path, as the caller may see it. */
    public TopicRegistration topic(ApiRequest request) {
        TopicRegistration topic = topic(request.pathParameter("topic"), request.permissions());
        return cluster.image().views().shownTo(topic, request.permissions()::mayRead);
    }

    /** Returns the named topic, which must exist and be visible to the caller. */
    public TopicRegistration topic(String name, CallerPermissions callerPermissions) {
        return cluster.image()
                .visibleTo(callerPermissions.access())
                .topic(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOPIC_NOT_FOUND,
                        "Topic '" + name + "' does not exist. Check the name against the list of topics."));
    }

    /** The topic whose logs hold the records of the topic or view in the path. */
    public TopicRegistration storedTopic(ApiRequest request) {
        TopicRegistration topic = topic(request);
        ClusterImage image = cluster.image();
        return image.topic(image.logIdOf(topic)).orElse(topic);
    }

    /** The partition in the path. */
    public PartitionRegistration partition(ApiRequest request) {
        TopicRegistration topic = topic(request);
        int number = request.pathNumber("partition", ProblemCode.PARTITION_NOT_FOUND);
        if (number < 0 || number >= topic.partitions().size()) {
            throw new RequestRejectedException(
                    ProblemCode.PARTITION_NOT_FOUND,
                    "Partition " + number + " of topic '" + topic.name() + "' does not exist. The partition count is "
                            + topic.partitions().size() + ".",
                    "Specified partition does not exist.");
        }
        return topic.partitions().get(number);
    }
}
