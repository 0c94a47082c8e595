package io.millrace.common.config;

import io.millrace.common.config.GroupConfig.InternalTopic;
import java.util.OptionalInt;

/**
 * Typed transaction configs. Immutable.
 *
 * @param idExpirationMs the time after which an unused transactional ID expires
 * @param loadBufferBytes the read size when replaying a log
 */
public record TransactionConfig(
        int coordinatorInstances,
        int maxTimeoutMs,
        long idExpirationMs,
        long expiryCheckIntervalMs,
        int loadBufferBytes,
        InternalTopic stateTopic) {
    static TransactionConfig of(ConfigValues values) {
        return new TransactionConfig(
                values.integer("transaction.coordinator.threads"),
                values.integer("transaction.max.timeout.ms"),
                values.integer("transactional.id.expiration.ms"),
                values.number("transaction.remove.expired.transaction.cleanup.interval.ms"),
                values.integer("transaction.state.log.load.buffer.size"),
                new InternalTopic(
                        values.integer("transaction.state.log.num.partitions"),
                        values.integer("transaction.state.log.replication.factor"),
                        values.integer("transaction.state.log.segment.bytes"),
                        OptionalInt.of(values.integer("transaction.state.log.min.isr"))));
    }
}
