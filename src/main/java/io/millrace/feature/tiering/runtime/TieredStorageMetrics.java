package io.millrace.feature.tiering.runtime;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import java.util.List;
import java.util.Optional;

/**
 * Tiered storage metrics for the partitions that this broker leads, and the duration of any outage. Thread-safe because
 * it only reads published state.
 */
public final class TieredStorageMetrics implements MetricsSource {
    private final Optional<Tiering> tiering;
    private final HostedPartitions directory;
    private final Clock clock;

    public TieredStorageMetrics(Optional<Tiering> tiering, HostedPartitions directory, Clock clock) {
        this.clock = clock;
        this.tiering = tiering;
        this.directory = directory;
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge(
                        "millrace_remote_store_away_seconds",
                        "Duration of the current remote storage outage in seconds; 0 if it is available or not configured")
                .sample(tiering.map(store -> store.health().outageSeconds()).orElse(0L));
        if (tiering.isEmpty()) {
            return;
        }
        List<HostedPartition> led = directory.all().stream()
                .filter(hosted -> hosted.snapshot().clientError().isEmpty())
                .toList();
        List<RemoteLogRange> marks =
                led.stream().flatMap(hosted -> hosted.remoteRange().stream()).toList();
        List<UploadBacklog> next = led.stream()
                .map(hosted -> UploadBacklog.of(hosted, clock.nowMs()))
                .toList();
        out.gauge(
                        "kafka_server_brokertopicmetrics_remotelogsizebytes",
                        "Bytes in remote storage for the partitions that this broker leads")
                .sample(marks.stream().mapToLong(RemoteLogRange::sizeBytes).sum());
        out.gauge(
                        "kafka_server_brokertopicmetrics_remotecopylagbytes",
                        "Bytes in closed segments that are not yet uploaded")
                .sample(next.stream().mapToLong(UploadBacklog::waitingBytes).sum());
        out.gauge("kafka_server_brokertopicmetrics_remotecopylagsegments", "Closed segments that are not yet uploaded")
                .sample(next.stream().mapToLong(UploadBacklog::waitingSegments).sum());
        out.gauge(
                        "millrace_remote_copy_due_seconds",
                        "Seconds until a segment rolls by age and is uploaded; 0 if closed segments are waiting, -1"
                                + " if no upload is pending")
                .sample(next.stream()
                        .flatMapToLong(copy -> copy.dueInMs().stream())
                        .map(dueMs -> dueMs / 1_000)
                        .min()
                        .orElse(-1));
        tiering.get().addTrafficTo(out);
        out.gauge("millrace_remote_cache_bytes", "Size of the local cache of remote data, in bytes")
                .sample(tiering.get().cachedBytes());
    }
}
