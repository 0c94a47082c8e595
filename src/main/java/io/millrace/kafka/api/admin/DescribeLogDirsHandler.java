package io.millrace.kafka.api.admin;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.partition.logdir.LogDirService;
import io.millrace.partition.logdir.LogDirService.LogDirDescription;
import io.millrace.partition.logdir.LogDirService.ReplicaInfo;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeLogDirs (key 35), versions 1-5: v3 adds a top-level error, v4 the volume size (KIP-827), v5 whether a
 * directory is cordoned (KIP-1066). A null topic list means all topics.
 *
 * <p>Differs from Kafka: topics that the caller may not describe are omitted.
 */
final class DescribeLogDirsHandler implements ApiHandler<DescribeLogDirsRequestData, DescribeLogDirsResponseData> {
    private final LogDirService logDirs;

    DescribeLogDirsHandler(LogDirService logDirs) {
        this.logDirs = logDirs;
    }

    @Override
    public Future<DescribeLogDirsResponseData> handle(RequestContext context, DescribeLogDirsRequestData request) {
        Predicate<ReplicaInfo> wanted = replicaFilter(request)
                .and(replica -> context.access()
                        .allows(
                                Operation.DESCRIBE,
                                ResourceKind.TOPIC,
                                replica.topicPartition().topic()));
        return logDirs.describe()
                .map(directories -> new DescribeLogDirsResponseData()
                        .setResults(directories.stream()
                                .map(directory -> result(directory, wanted))
                                .toList()));
    }

    private static Predicate<ReplicaInfo> replicaFilter(DescribeLogDirsRequestData request) {
        if (request.topics() == null) {
            return replica -> true;
        }
        Map<String, Set<Integer>> partitions = new HashMap<>();
        request.topics()
                .forEach(topic -> partitions
                        .computeIfAbsent(topic.topic(), name -> new HashSet<>())
                        .addAll(topic.partitions()));
        return replica -> partitions
                .getOrDefault(replica.topicPartition().topic(), Set.of())
                .contains(replica.topicPartition().partition());
    }

    private static DescribeLogDirsResult result(LogDirDescription directory, Predicate<ReplicaInfo> replicaFilter) {
        DescribeLogDirsResult result =
                new DescribeLogDirsResult().setLogDir(directory.path().toString());
        if (directory.offlineReason().isPresent()) {
            return result.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
        }
        Map<String, List<DescribeLogDirsPartition>> topics = directory.replicas().stream()
                .filter(replicaFilter)
                .collect(Collectors.groupingBy(
                        replica -> replica.topicPartition().topic(),
                        TreeMap::new,
                        Collectors.mapping(DescribeLogDirsHandler::partition, Collectors.toList())));
        return result.setTotalBytes(directory.totalBytes())
                .setUsableBytes(directory.usableBytes())
                .setIsCordoned(directory.cordoned())
                .setTopics(topics.entrySet().stream()
                        .map(topic -> new DescribeLogDirsTopic()
                                .setName(topic.getKey())
                                .setPartitions(topic.getValue()))
                        .toList());
    }

    private static DescribeLogDirsPartition partition(ReplicaInfo replica) {
        return new DescribeLogDirsPartition()
                .setPartitionIndex(replica.topicPartition().partition())
                .setPartitionSize(replica.sizeBytes())
                .setOffsetLag(replica.offsetLag())
                .setIsFutureKey(replica.future());
    }
}
