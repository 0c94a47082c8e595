package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for the cause of a timeout in the state of the cluster. Stateless. */
public final class TimeoutDiagnosis {
    private static final Logger log = LoggerFactory.getLogger(TimeoutDiagnosis.class);
    private static final int TIMEOUT_MS = 3_000;

    private TimeoutDiagnosis() {}

    /** Explains a command that timed out, if the cluster has lost its quorum or has offline partitions. */
    public static Optional<String> explain(Throwable failure, ClientOptions client) {
        if (ClientConfigErrors.causes(failure).stream().noneMatch(TimeoutException.class::isInstance)) {
            return Optional.empty();
        }
        try {
            Admin admin = client.admin();
            try {
                return isQuorumLost(client, admin)
                        ? Optional.of(QuorumProbe.NO_QUORUM)
                        : explainOffline(failure, admin);
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (ExecutionException | KafkaException | CommandFailure failed) {
            log.debug("Failed to check the cluster; reporting the original error", failed);
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<String> explainOffline(Throwable failure, Admin admin)
            throws ExecutionException, InterruptedException {
        List<TopicPartition> offline = OfflinePartitions.inCluster(admin);
        return offline.isEmpty()
                ? Optional.empty()
                : Optional.of(ClientErrors.withoutConnectionAdvice(failure) + " Partitions without a leader: "
                        + OfflinePartitions.names(offline) + ". See 'millrace cluster status'.");
    }

    /** False if the user is not authorized to check. */
    private static boolean isQuorumLost(ClientOptions client, Admin admin)
            throws ExecutionException, InterruptedException {
        Collection<Node> nodes = admin.describeCluster(new DescribeClusterOptions().timeoutMs(TIMEOUT_MS))
                .nodes()
                .get();
        try {
            QuorumInfo quorum = admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(TIMEOUT_MS))
                    .quorumInfo()
                    .get();
            Set<Integer> responding = QuorumProbe.responding(client, nodes);
            return QuorumProbe.isLost(QuorumProbe.withControllers(responding, nodes, quorum), quorum);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof AuthorizationException) {
                return false;
            }
            throw failed;
        }
    }
}
