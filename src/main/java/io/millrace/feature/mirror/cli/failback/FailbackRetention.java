package io.millrace.feature.mirror.cli.failback;

import io.millrace.cli.client.TopicLimits;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Clock;
import io.millrace.common.config.TimestampRetention;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Stops {@code mirror back} before a record that this cluster retains, but that the other would delete at once. Confined to its command. */
final class FailbackRetention {
    private record Limits(TimestampRetention here, TimestampRetention there) {}

    private final Map<String, Limits> limits = new HashMap<>();
    private final Clock clock;

    FailbackRetention(Clock clock) {
        this.clock = clock;
    }

    /** A topic whose configs may not be read counts as unlimited. The final verification reports it. */
    void load(Admin here, Admin there, Set<TopicPartition> partitions) throws ExecutionException, InterruptedException {
        for (TopicPartition partition : partitions) {
            String topic = partition.topic();
            if (!limits.containsKey(topic)) {
                limits.put(
                        topic,
                        new Limits(
                                TopicLimits.retention(topic, FailbackTopics.configs(here, topic)),
                                TopicLimits.retention(topic, FailbackTopics.configs(there, topic))));
            }
        }
    }

    void check(ConsumerRecord<?, ?> record) {
        Limits topic = limits.get(record.topic());
        long nowMs = clock.nowMs();
        if (topic != null
                && record.timestamp() >= 0
                && topic.there().hasExpired(record.timestamp(), nowMs)
                && !topic.here().hasExpired(record.timestamp(), nowMs)) {
            throw CommandFailure.failed("Stopped before offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + ", which the source would not keep. "
                    + topic.there().describe(record.timestamp())
                    + " Raise the topic's retention.ms at the source, and run the command again to continue.");
        }
    }
}
