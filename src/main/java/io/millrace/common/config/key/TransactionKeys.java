package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;

import java.util.List;

/** Defines the transaction configs. */
final class TransactionKeys {
    private TransactionKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "transaction.coordinator.threads",
                        INT,
                        "2",
                        between(1, 256),
                        "The number of transaction coordinator threads."),
                broker(
                        "transaction.max.timeout.ms",
                        INT,
                        "900000",
                        atLeast(1),
                        "The maximum transaction timeout that a producer can request."),
                broker(
                        "transaction.remove.expired.transaction.cleanup.interval.ms",
                        LONG,
                        "3600000",
                        atLeast(1),
                        "The interval at which the coordinator checks for expired transactional IDs."),
                broker(
                        "transaction.state.log.num.partitions",
                        INT,
                        "50",
                        atLeast(1),
                        "The number of partitions with which __transaction_state is created. Do not change it afterward."),
                broker(
                        "transaction.state.log.replication.factor",
                        INT,
                        "3",
                        atLeast(1),
                        "The replication factor with which __transaction_state is created. A standalone broker uses 1."),
                broker(
                        "transaction.state.log.min.isr",
                        INT,
                        "2",
                        atLeast(1),
                        "The minimum ISR size for writes to __transaction_state. It is capped at the topic's"
                                + " replication factor."),
                broker(
                        "transaction.state.log.segment.bytes",
                        INT,
                        "104857600",
                        atLeast(1 << 20),
                        "The segment size of __transaction_state. Small segments speed up compaction and loading."),
                broker(
                        "transaction.state.log.load.buffer.size",
                        INT,
                        "5242880",
                        atLeast(1),
                        "The number of bytes that the transaction coordinator reads at a time when it loads"
                                + " transaction state."));
    }
}
