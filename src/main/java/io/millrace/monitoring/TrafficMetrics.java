package io.millrace.monitoring;

import io.millrace.common.TopicPartition;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Record, byte and request metrics by topic, and log metrics for the busiest partitions. Thread-safe because it reads
 * state that partitions publish.
 */
public final class TrafficMetrics implements MetricsSource {
    private final HostedPartitions partitions;
    private final int maxPartitions;

    /**
     * Creates the metrics of the hosted partitions.
     *
     * @param maxPartitions the limit on partitions with their own series; the limit on topics is twenty times that
     */
    public TrafficMetrics(HostedPartitions partitions, int maxPartitions) {
        this.partitions = partitions;
        this.maxPartitions = maxPartitions;
    }

    private record Hosted(HostedPartition partition, Counts counts) {}

    @Override
    public void addTo(Exposition out) {
        List<Hosted> hosted = partitions.all().stream()
                .map(partition -> new Hosted(partition, partition.traffic().counts()))
                .toList();
        byTopic(out, hosted);
        byPartition(
                out,
                hosted.stream()
                        .sorted(Comparator.comparingLong(
                                        (Hosted one) -> one.counts().bytes())
                                .reversed())
                        .toList());
    }

    private void byTopic(Exposition out, List<Hosted> hosted) {
        Map<String, Counts> topics = new TreeMap<>();
        Counts all = Counts.NONE;
        for (Hosted one : hosted) {
            all = all.plus(one.counts());
            topics.merge(one.partition().topicPartition().topic(), one.counts(), Counts::plus);
        }
        List<Map.Entry<String, Counts>> shown = topics.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, Counts> entry) ->
                                entry.getValue().bytes())
                        .reversed())
                .limit(maxPartitions * 20L)
                .toList();
        family(out, "messagesin_total", "Records produced by clients", all, shown, Counts::recordsIn);
        family(out, "bytesin_total", "Bytes produced by clients", all, shown, Counts::bytesIn);
        family(out, "bytesout_total", "Bytes fetched by clients", all, shown, Counts::bytesOut);
        family(out, "totalproducerequests_total", "Partition appends", all, shown, Counts::attemptedAppends);
        family(out, "failedproducerequests_total", "Failed partition appends", all, shown, Counts::failedAppends);
        family(out, "totalfetchrequests_total", "Partition fetches", all, shown, Counts::fetches);
        family(out, "failedfetchrequests_total", "Failed partition fetches", all, shown, Counts::failedFetches);
    }

    private static void family(
            Exposition out,
            String name,
            String help,
            Counts all,
            List<Map.Entry<String, Counts>> topics,
            ToLongFunction<Counts> figure) {
        out.counter("kafka_server_brokertopicmetrics_" + name, help + "; the series without a topic label is the total")
                .sample(figure.applyAsLong(all));
        topics.forEach(entry -> out.sample(figure.applyAsLong(entry.getValue()), "topic", entry.getKey()));
    }

    private void byPartition(Exposition out, List<Hosted> ranked) {
        List<Hosted> hottest = ranked.subList(0, Math.min(maxPartitions, ranked.size()));
        family(
                out,
                "kafka_log_log_size",
                "Log size in bytes; all but the busiest partitions are added up",
                hottest,
                partition -> partition.log().sizeBytes());
        Remainder sizes = new Remainder();
        ranked.stream()
                .skip(maxPartitions)
                .map(Hosted::partition)
                .forEach(partition -> sizes.add(
                        partition.topicPartition().topic(), partition.log().sizeBytes()));
        sizes.addTo(out, maxPartitions * 20);
        family(
                out,
                "kafka_log_log_logstartoffset",
                "Log start offset, for the busiest partitions",
                hottest,
                partition -> partition.log().logStartOffset());
        family(
                out,
                "kafka_log_log_logendoffset",
                "Log end offset, for the busiest partitions",
                hottest,
                partition -> partition.log().logEnd().offset());
        family(
                out,
                "kafka_cluster_partition_highwatermark",
                "High watermark, for the busiest partitions",
                hottest,
                partition -> partition.snapshot().highWatermark().offset());
    }

    private static void family(
            Exposition out, String name, String help, List<Hosted> hottest, ToLongFunction<HostedPartition> figure) {
        out.gauge(name, help);
        for (Hosted one : hottest) {
            TopicPartition place = one.partition().topicPartition();
            out.sample(
                    figure.applyAsLong(one.partition()),
                    "topic",
                    place.topic(),
                    "partition",
                    Integer.toString(place.partition()));
        }
    }
}
