package io.millrace.common.config;

import io.millrace.common.config.GroupConfig.InternalTopic;
import java.util.OptionalInt;

/**
 * Typed broker-wide share group configs. Immutable.
 *
 * @param maxSize the maximum number of members in a group
 * @param maxSessions the maximum number of share sessions on this broker
 * @param updatesPerSnapshot the number of update records between two snapshot records
 */
public record ShareCoordinatorConfig(
        int coordinatorInstances,
        int maxSize,
        int maxSessions,
        int updatesPerSnapshot,
        int writeTimeoutMs,
        int loadBufferBytes,
        InternalTopic stateTopic) {
    static ShareCoordinatorConfig of(ConfigValues values) {
        return new ShareCoordinatorConfig(
                values.integer("share.coordinator.threads"),
                values.integer("group.share.max.size"),
                values.integer("group.share.max.share.sessions"),
                values.integer("share.coordinator.snapshot.update.records.per.snapshot"),
                values.integer("share.coordinator.write.timeout.ms"),
                values.integer("share.coordinator.load.buffer.size"),
                new InternalTopic(
                        values.integer("share.coordinator.state.topic.num.partitions"),
                        values.integer("share.coordinator.state.topic.replication.factor"),
                        values.integer("share.coordinator.state.topic.segment.bytes"),
                        OptionalInt.of(values.integer("share.coordinator.state.topic.min.isr"))));
    }
}
