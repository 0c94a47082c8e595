package io.millrace.monitoring;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import java.util.List;

/**
 * Metrics on the queues of partition owners and the distribution of partitions across them. Thread-safe because it
 * reads counters.
 */
public final class PartitionQueueMetrics implements MetricsSource {
    private final PartitionInstances instances;

    public PartitionQueueMetrics(PartitionInstances instances) {
        this.instances = instances;
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge("millrace_partition_queue_commands", "Appends queued for partition threads")
                .sample(instances.queuedCommands());
        out.gauge("millrace_partition_queue_bytes", "Bytes of appends queued for partition threads")
                .sample(instances.queuedBytes());
        out.gauge("millrace_partition_instances_partitions", "Number of partitions per partition thread");
        List<Integer> partitions = instances.partitions();
        for (int number = 0; number < partitions.size(); number++) {
            out.sample(partitions.get(number), "instance", Integer.toString(number));
        }
    }
}
