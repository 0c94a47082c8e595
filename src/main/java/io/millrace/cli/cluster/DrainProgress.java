package io.millrace.cli.cluster;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.http.admin.AdminNodeResource.DrainStatus;
import io.millrace.http.admin.ClusterOverview;
import io.millrace.metadata.PartitionRegistration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/** Follows what a broker still holds: replicas, and files outside of partitions. Confined to its command. */
final class DrainProgress {
    private static final long POLL_INTERVAL_MS = 1_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    /** Long enough for an election, and for the drain to reach the metadata of every broker. */
    private static final int MAX_BLOCKED_POLLS = 30;

    /** The two protocols can briefly disagree while topics are created or reassigned. */
    private static final int MAX_COUNT_ATTEMPTS = 4;

    private static final long COUNT_BACKOFF_MS = 250;

    private final BrokerHttpClient http;
    private final int nodeId;

    DrainProgress(BrokerHttpClient http, int nodeId) {
        this.http = http.withTimeout(REQUEST_TIMEOUT);
        this.nodeId = nodeId;
    }

    /** Returns one message for each thing that has yet to move. */
    List<String> remaining() throws InterruptedException {
        return status().remaining();
    }

    /** Returns one message for each reason why the broker's files outside of partitions are still needed. */
    List<String> remainingFiles() throws InterruptedException {
        return status().remainingFiles();
    }

    /**
     * Returns all partitions with a replica on the broker. The Kafka protocol silently omits the topics that the user may
     * not describe, so they are compared with the cluster's own count.
     *
     * @throws CommandFailure if some are hidden from the user
     */
    Map<TopicPartition, PartitionRegistration> allReplicas(Topics topics)
            throws InterruptedException, ExecutionException {
        String clusterId = topics.admin().describeCluster().clusterId().get();
        if (!clusterId.equals(http.get("/admin/cluster", ClusterOverview.class).clusterId())) {
            throw CommandFailure.failed(
                    "The HTTP address belongs to another cluster. Set --http to a broker of cluster " + clusterId
                            + ".");
        }
        for (int attempt = 1; ; attempt++) {
            Map<TopicPartition, PartitionRegistration> visible = DescribedPartitions.hostedBy(topics, nodeId);
            long hosted = status().replicas();
            if (visible.size() >= hosted) {
                return visible;
            }
            if (attempt == MAX_COUNT_ATTEMPTS) {
                throw CommandFailure.failed("Broker " + nodeId + " hosts " + DisplayFormat.count(hosted, "replica")
                        + ", but you can see only " + visible.size()
                        + ". Run this command as a user who may describe all topics, including internal ones.");
            }
            Thread.sleep(COUNT_BACKOFF_MS);
        }
    }

    private DrainStatus status() throws InterruptedException {
        return http.get("/admin/brokers/" + nodeId + "/drain", DrainStatus.class);
    }

    /**
     * Prints the progress until the broker holds nothing that the cluster needs.
     *
     * @throws CommandFailure if the drain cannot finish without the operator
     */
    void await(Console console) throws InterruptedException {
        List<String> shown = List.of();
        int blockedPolls = 0;
        for (DrainStatus status = status(); !status.finished(); status = status()) {
            if (!status.remaining().equals(shown)) {
                shown = status.remaining();
                shown.forEach(console::printErr);
                blockedPolls = 0;
            }
            Optional<String> blocker = blocker(status);
            blockedPolls = blocker.isPresent() ? blockedPolls + 1 : 0;
            if (blockedPolls > MAX_BLOCKED_POLLS) {
                throw CommandFailure.failed(
                        "The drain of broker " + nodeId + " is not making progress: " + blocker.orElseThrow());
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }

    private static Optional<String> blocker(DrainStatus status) {
        long replicas = status.replicas();
        if (replicas > 0 && status.stuckPartitions() >= replicas) {
            return Optional.of(
                    "its remaining replicas cannot be moved. Start or add a broker, or lower the replication factor.");
        }
        if (status.running()) {
            return status.draining() ? Optional.empty() : Optional.of("it was canceled.");
        }
        return replicas > 0
                ? Optional.empty()
                : Optional.of("the broker is down. Start it, so that its files can be copied.");
    }
}
