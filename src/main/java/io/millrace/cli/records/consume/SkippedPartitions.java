package io.millrace.cli.records.consume;

import io.millrace.cli.client.OutageMessages;
import io.millrace.cli.client.OutageWatch;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.Clock;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The offline partitions that {@code consume} puts off, so that they do not hide the others. Confined to its command. */
final class SkippedPartitions {
    private static final long CHECK_INTERVAL_MS = 750;

    private final OutageWatch outages;
    private final Clock clock;
    private final Set<String> topics;
    private final Set<TopicPartition> skipped = new HashSet<>();
    private long checkedAtMs;
    private long giveUpAtMs;

    SkippedPartitions(OutageWatch outages, Clock clock, Set<String> topics) {
        this.outages = outages;

        this.clock = clock;
        this.topics = topics;
    }

    /** Skips those of the partitions that are offline, and returns the others. */
    List<TopicPartition> skipOffline(Collection<TopicPartition> partitions) {
        skipped.clear();
        topics.forEach(topic -> outages.offlinePartitions(topic).ifPresent(skipped::addAll));
        skipped.retainAll(Set.copyOf(partitions));
        checkedAtMs = clock.monotonicMs();
        if (!skipped.isEmpty()) {
            giveUpAtMs = checkedAtMs + outages.leaderWaitMs();
            outages.warn(OutageMessages.offline(skipped));
        }
        return partitions.stream()
                .filter(partition -> !skipped.contains(partition))
                .toList();
    }

    /** Returns the skipped partitions that have a leader again, each of them once. */
    List<TopicPartition> takeRecovered() {
        if (skipped.isEmpty() || clock.monotonicMs() - checkedAtMs < CHECK_INTERVAL_MS) {
            return List.of();
        }
        Set<TopicPartition> offline = new HashSet<>();
        topics.forEach(topic -> offline.addAll(outages.offlinePartitions(topic).orElse(skipped)));
        checkedAtMs = clock.monotonicMs();
        List<TopicPartition> recovered = skipped.stream()
                .filter(partition -> !offline.contains(partition))
                .toList();
        recovered.forEach(skipped::remove);
        return recovered;
    }

    /** Returns whether a command that has read all other partitions should still wait for these. */
    boolean isAwaited() {
        return !skipped.isEmpty() && checkedAtMs < giveUpAtMs;
    }

    void requireNone() {
        if (!skipped.isEmpty()) {
            throw CommandFailure.failed("The output is incomplete. " + OutageMessages.offline(skipped));
        }
    }
}
