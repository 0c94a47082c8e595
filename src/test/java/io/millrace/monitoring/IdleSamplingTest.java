package io.millrace.monitoring;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.coordinator.Allocation;
import io.millrace.partition.HostedPartition;
import io.millrace.testkit.Await;
import io.millrace.testkit.GatedDisk;
import io.millrace.testkit.HostedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The periodic samples of metrics and alerts read only the partitions that have changed, and still add up. */
class IdleSamplingTest {
    private final GatedDisk disk = new GatedDisk();
    private final PartitionRates rates = new PartitionRates((topic, traffic) -> {});
    private final HostedNode node;
    private long nowNanos;

    IdleSamplingTest(@TempDir Path dir) throws IOException {
        node = new HostedNode(dir, 1, disk);
    }

    @AfterEach
    void close() throws IOException {
        disk.repair();
        node.close();
    }

    @Test
    void aSampleAllocatesTheSameWithTenTimesAsManyIdlePartitions() {
        node.createTopic("few", 4, Map.of());
        sample();
        long few = Allocation.of(this::sample);

        node.createTopic("many", 36, Map.of());
        sample();

        assertThat(Allocation.of(this::sample)).isLessThanOrEqualTo(few + 128);
    }

    @Test
    void totalsFollowAppendsFetchesAndDeletions() {
        TopicId orders = node.createTopic("orders", 2, Map.of());
        TopicId deleted = node.createTopic("deleted", 1, Map.of());
        sample();

        node.appended(orders, 0);
        node.appended(deleted, 0);
        assertThat(sample()).isEqualTo(scanned());
        assertThat(rates.topics()).containsOnlyKeys("orders", "deleted");

        await(node.fetch(orders, 1, 0, 0))
                .forEach(read -> HostedNode.value(read).records().close());
        assertThat(sample()).isEqualTo(scanned());
        assertThat(rates.hottest()).singleElement().matches(rate -> rate.bytesOut() > 0);

        Counts traffic = scanned().traffic();
        node.deleteTopic("deleted");
        assertThat(sample())
                .isEqualTo(new PartitionRates.Totals(traffic, scanned().logBytes()));
        assertThat(rates.hottest()).isEmpty();
    }

    @Test
    void listsAPartitionAsFaultyWhileItsWritesFail() {
        TopicId orders = node.createTopic("orders", 2, Map.of());
        disk.fillUp();

        await(node.append(orders, 1, 1, 15_000));

        Await.untilAsserted(
                "the fault is listed",
                () -> assertThat(node.directory.faulty())
                        .containsExactly(node.directory.find(orders, 1).orElseThrow()));
        disk.repair();
        node.appended(orders, 1);
        Await.until("the fault is gone", () -> node.directory.faulty().isEmpty());
    }

    private PartitionRates.Totals sample() {
        nowNanos += 1_000_000_000;
        return rates.sample(node.directory, nowNanos);
    }

    private PartitionRates.Totals scanned() {
        Counts traffic = Counts.NONE;
        long logBytes = 0;
        for (HostedPartition hosted : node.directory.all()) {
            traffic = traffic.plus(hosted.traffic().counts());
            logBytes += hosted.log().sizeBytes();
        }
        return new PartitionRates.Totals(traffic, logBytes);
    }

    @Test
    void reportsTheTrafficOfViewUntilItIsIdle() {
        rates.sample(node.directory, 0);
        node.directory.onViewFetched("orders-eu", 300);
        node.directory.onViewFetched("orders-eu", 700);

        rates.sample(node.directory, 2_000_000_000L);

        assertThat(rates.topics().values())
                .containsExactly(new PartitionRates.Rate("orders-eu", PartitionRates.Rate.ALL, 0, 0, 500));
        rates.sample(node.directory, 4_000_000_000L);
        assertThat(rates.topics()).isEmpty();
    }
}
