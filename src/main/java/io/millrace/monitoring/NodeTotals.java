package io.millrace.monitoring;

import io.millrace.common.metrics.FlushMeter;
import io.millrace.common.metrics.HttpLatencies;
import io.millrace.common.metrics.RequestMeters;
import io.millrace.common.metrics.Traffic.Counts;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;

/** A broker's key metrics. Thread-safe because it reads published state. */
public final class NodeTotals {
    private final HostedPartitions partitions;
    private final RequestMeters requests;
    private final HttpLatencies http;
    private final FlushMeter flushes;

    public NodeTotals(HostedPartitions partitions, RequestMeters requests, HttpLatencies http, FlushMeter flushes) {
        this.http = http;
        this.partitions = partitions;
        this.requests = requests;
        this.flushes = flushes;
    }

    /** Returns the total inbound and outbound traffic of all partitions. */
    public Counts traffic() {
        Counts all = Counts.NONE;
        for (HostedPartition partition : partitions.all()) {
            all = all.plus(partition.traffic().counts());
        }
        return all;
    }

    /** Bytes of all logs. */
    public long logBytes() {
        long bytes = 0;
        for (HostedPartition partition : partitions.all()) {
            bytes += partition.log().sizeBytes();
        }
        return bytes;
    }

    /** Returns the p99 latency of Produce or Fetch and their HTTP counterparts since startup, in ms; 0 if there were no requests. */
    public double p99Ms(String api) {
        return requests.latency(api)
                .plus(api.equals("Produce") ? http.produce() : http.fetch())
                .quantileMs(0.99);
    }

    /** Returns the p99 latency of group commits, in ms. */
    public double flushP99Ms() {
        return flushes.latency().quantileMs(0.99);
    }
}
