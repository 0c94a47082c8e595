package io.millrace.feature.queues.model;

import java.util.Map;
import java.util.Random;

/**
 * The settings of one queue. Immutable.
 *
 * @param limitsDlqRate whether the DLQ's rate limit is so low that failed jobs can get another attempt
 */
record QueueConfig(
        int partitions, int lockMs, int deliveryLimit, int maxLocks, boolean orderedByKey, boolean limitsDlqRate) {
    static QueueConfig draw(Random random) {
        return new QueueConfig(
                random.nextBoolean() ? 1 : 3,
                random.nextInt(3) == 0 ? 2_000 : 20_000,
                random.nextBoolean() ? 5 : 2 + random.nextInt(3),
                new int[] {100, 2_000, 10_000}[random.nextInt(3)],
                random.nextInt(6) == 0,
                random.nextInt(6) == 0);
    }

    Map<String, String> groupConfigs() {
        return Map.of(
                "share.record.lock.duration.ms",
                "" + lockMs,
                "share.delivery.count.limit",
                "" + deliveryLimit,
                "share.partition.max.record.locks",
                "" + maxLocks,
                "share.ordering",
                orderedByKey ? "key" : "none",
                "share.deadletter.max.per.minute",
                limitsDlqRate ? "10" : "1000000",
                "share.retry.backoff.max.ms",
                "5000");
    }
}
