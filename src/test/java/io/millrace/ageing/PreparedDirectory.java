package io.millrace.ageing;

import io.millrace.common.TopicId;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.quorum.EntryId;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.ResourceUse;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogKey;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;

/** Creates the lasting topics, stops the brokers, and edits their files so that the counters are just below their limits. */
final class PreparedDirectory {
    /** Has a segment of almost 2^31 bytes, as a sparse file. */
    static final TopicPartition LARGE = new TopicPartition("large", 0);

    /** Has a segment that spans almost 2^31 offsets, as compaction can leave it. */
    static final TopicPartition WIDE = new TopicPartition("wide", 0);

    static final long LASTING_PRODUCER_ID = 1_000_000;
    static final long UNUSED_PRODUCER_ID = 1_000_001;

    /** The protocol has no leader epoch after 2^31 - 1. This leaves room for months of this test. */
    static final int FIRST_LEADER_EPOCH = Integer.MAX_VALUE - 10_000_000;

    /** The metadata remembers this many purged topics, and then forgets the oldest thousand. */
    private static final int PURGED_TOPICS_MAX = 11_000;

    private static final int MARGIN = 10;
    private static final int INTERNAL_PARTITIONS = 3;

    private final AgeingCluster cluster;
    private final long preparedMs = System.currentTimeMillis();

    PreparedDirectory(AgeingCluster cluster) {
        this.cluster = cluster;
    }

    void prepare() throws Exception {
        cluster.start();
        Activity.retry("the topics are created", this::createTopics);
        Activity.retry("the operator is created", () -> PassingUsers.create(cluster.admin(), AgeingCluster.OPERATOR));
        cluster.stop();
        advanceMetadata();
        for (FatJarNode node : cluster.nodes()) {
            writeSegments(node.logDir());
            writeCoordinatorState(node.logDir());
        }
    }

    private void createTopics() throws Exception {
        List<NewTopic> topics = new ArrayList<>(CheckedRecords.topics(cluster));
        topics.add(cluster.newTopic(LARGE.topic(), 1, Map.of("segment.bytes", "" + Integer.MAX_VALUE)));
        topics.add(cluster.newTopic(
                WIDE.topic(), 1, Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "86400000")));
        topics.add(cluster.newTopic(Transactions.PARTITION.topic(), 1, Map.of()));
        topics.add(cluster.newTopic(HttpClients.TOPIC, 1, Map.of("message.timestamp.type", "LogAppendTime")));
        topics.add(cluster.newTopic(Disruptions.ELECTED, Disruptions.ELECTED_PARTITIONS, Map.of()));
        topics.add(cluster.newTopic("__consumer_offsets", INTERNAL_PARTITIONS, Map.of()));
        topics.add(cluster.newTopic("__transaction_state", INTERNAL_PARTITIONS, Map.of()));
        cluster.brokers().createTopics(topics.toArray(NewTopic[]::new));
        for (FatJarNode node : cluster.nodes()) {
            Await.until(
                    "the logs exist",
                    () -> topics.stream()
                            .allMatch(topic -> IntStream.range(0, topic.numPartitions())
                                    .allMatch(
                                            index -> Files.exists(node.logDir().resolve(topic.name() + "-" + index)))));
        }
    }

    /** In a cluster, all brokers get the longest metadata log, in a term just below 2^31. */
    private void advanceMetadata() throws IOException {
        if (cluster.size() == 1) {
            try (StandaloneClusterStore store =
                    StandaloneClusterStore.open(cluster.node(1).logDir(), 1)) {
                store.commit(changes(store.state()), store.state().image().version());
            }
            return;
        }
        MetadataLogState longest = cluster.metadata(1);
        for (int id = 2; id <= cluster.size(); id++) {
            longest = cluster.metadata(id).last().isAfter(longest.last()) ? cluster.metadata(id) : longest;
        }
        ClusterState state = longest.state().apply(changes(longest.state()));
        EntryId last = new EntryId(Integer.MAX_VALUE - 1, state.image().version(), 0, 0);
        for (FatJarNode node : cluster.nodes()) {
            try (FileMetadataLog log = FileMetadataLog.open(node.logDir())) {
                log.recordVote(last.term());
                log.installSnapshot(new MetadataLogState(last, longest.voters(), state));
            }
        }
    }

    private static List<MetadataChange> changes(ClusterState state) {
        List<MetadataChange> changes = new ArrayList<>();
        changes.add(new MetadataChange.ProducerIdsAllocated(Integer.MAX_VALUE - MARGIN));
        for (int purged = 1; purged <= PURGED_TOPICS_MAX - MARGIN; purged++) {
            changes.add(new MetadataChange.TopicPurged(new TopicId(1, purged), 0, false));
        }
        for (TopicRegistration topic : state.image().topicsAndViews().toList()) {
            for (PartitionRegistration old : topic.partitions()) {
                changes.add(new MetadataChange.PartitionChanged(
                        topic.id(),
                        new PartitionRegistration(
                                old.partition(),
                                old.leader(),
                                FIRST_LEADER_EPOCH,
                                Integer.MAX_VALUE - MARGIN,
                                old.replicas(),
                                old.isr(),
                                old.adding(),
                                old.removing(),
                                old.election())));
            }
        }
        return changes;
    }

    private void writeSegments(Path logDir) throws IOException {
        for (TopicPartition partition : CheckedRecords.PARTITIONS) {
            newSegment(logDir, partition, CheckedRecords.FIRST_OFFSET).close();
        }
        // Otherwise the broker would conclude that it has lost the earlier segments.
        Files.writeString(
                logDir.resolve("log-start-offset-checkpoint"),
                CheckedRecords.PARTITIONS.stream()
                        .map(partition -> partition.topic() + " " + partition.partition() + " "
                                + CheckedRecords.FIRST_OFFSET + "\n")
                        .collect(Collectors.joining("", "0\n" + CheckedRecords.PARTITIONS.size() + "\n", "")));
        try (FileChannel segment = newSegment(logDir, WIDE, 0)) {
            segment.write(batch(0, new byte[] {1}, new byte[1]));
            segment.write(batch(Integer.MAX_VALUE - MARGIN, new byte[] {2}, new byte[1]));
        }
        try (FileChannel segment = newSegment(logDir, LARGE, 0)) {
            int count = 4_096;
            ByteBuffer batch = batch(0, new byte[1], new byte[Integer.MAX_VALUE / count - 80]);
            for (int offset = 0; offset < count; offset++) {
                // The checksum does not cover the offset, and the rest of the batch is zeros.
                segment.write(batch.putLong(0, offset).slice(0, 128), (long) offset * batch.limit());
            }
            segment.write(ByteBuffer.allocate(1), (long) count * batch.limit() - 1);
        }
    }

    private void writeCoordinatorState(Path logDir) throws IOException {
        var transaction = new TransactionLogValue()
                .setProducerId(LASTING_PRODUCER_ID)
                .setProducerEpoch((short) (Short.MAX_VALUE - MARGIN))
                .setTransactionTimeoutMs(60_000)
                .setTransactionLastUpdateTimestampMs(preparedMs)
                .setTransactionStartTimestampMs(-1);
        writeState(
                logDir,
                "__transaction_state",
                Map.of(
                        Transactions.LASTING_ID,
                        List.of(new TransactionLogKey().setTransactionalId(Transactions.LASTING_ID), transaction)));
        int epoch = Integer.MAX_VALUE - MARGIN;
        // An empty group without offsets would be deleted at once.
        var offset =
                new OffsetCommitValue().setOffset(CheckedRecords.FIRST_OFFSET).setCommitTimestamp(preparedMs);
        writeState(
                logDir,
                "__consumer_offsets",
                Map.of(
                        LastingGroups.CLASSIC,
                                List.of(
                                        new GroupMetadataKey().setGroup(LastingGroups.CLASSIC),
                                        new GroupMetadataValue()
                                                .setProtocolType("consumer")
                                                .setGeneration(epoch)
                                                .setProtocol(null)
                                                .setLeader(null)
                                                .setCurrentStateTimestamp(preparedMs),
                                        offsetKey(LastingGroups.CLASSIC),
                                        offset),
                        LastingGroups.CONSUMER,
                                List.of(
                                        new ConsumerGroupMetadataKey().setGroupId(LastingGroups.CONSUMER),
                                        new ConsumerGroupMetadataValue().setEpoch(epoch),
                                        new ConsumerGroupTargetAssignmentMetadataKey()
                                                .setGroupId(LastingGroups.CONSUMER),
                                        new ConsumerGroupTargetAssignmentMetadataValue()
                                                .setAssignmentEpoch(epoch)
                                                .setAssignmentTimestamp(preparedMs),
                                        offsetKey(LastingGroups.CONSUMER),
                                        offset),
                        LastingGroups.SHARE,
                                List.of(
                                        new ShareGroupMetadataKey().setGroupId(LastingGroups.SHARE),
                                        new ShareGroupMetadataValue().setEpoch(epoch),
                                        new ShareGroupStatePartitionMetadataKey().setGroupId(LastingGroups.SHARE),
                                        shareState())));
    }

    /** Writes the keys and values, in turn, of each ID to the partition of its coordinator. */
    private void writeState(Path logDir, String topic, Map<String, List<ApiMessage>> states) throws IOException {
        for (int index = 0; index < INTERNAL_PARTITIONS; index++) {
            int partition = index;
            List<ApiMessage> messages = new TreeMap<>(states)
                    .entrySet().stream()
                            .filter(state -> ShardHash.partitionOf(state.getKey(), INTERNAL_PARTITIONS) == partition)
                            .flatMap(state -> state.getValue().stream())
                            .toList();
            try (FileChannel segment =
                    newSegment(logDir, new TopicPartition(topic, partition), CheckedRecords.FIRST_OFFSET)) {
                for (int at = 0; at < messages.size(); at += 2) {
                    segment.write(batch(
                            CheckedRecords.FIRST_OFFSET + at / 2,
                            MessageUtil.toCoordinatorTypePrefixedBytes(messages.get(at)),
                            MessageUtil.toVersionPrefixedBytes(version(messages.get(at + 1)), messages.get(at + 1))));
                }
            }
        }
    }

    /** Any state keeps an empty share group from being deleted. The group never subscribes to this topic. */
    private ShareGroupStatePartitionMetadataValue shareState() throws IOException {
        TopicId id = cluster.metadata(1)
                .state()
                .image()
                .topic(HttpClients.TOPIC)
                .orElseThrow()
                .id();
        return new ShareGroupStatePartitionMetadataValue()
                .setInitializedTopics(List.of(new ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo()
                        .setTopicId(new Uuid(id.mostSignificantBits(), id.leastSignificantBits()))
                        .setTopicName(HttpClients.TOPIC)
                        .setPartitions(List.of(0))));
    }

    private static OffsetCommitKey offsetKey(String group) {
        return new OffsetCommitKey().setGroup(group).setTopic(CheckedRecords.COMPACTED);
    }

    private static short version(ApiMessage value) {
        return (short) (value instanceof GroupMetadataValue ? 3 : 0);
    }

    private ByteBuffer batch(long offset, byte[] key, byte[] value) {
        return MemoryRecords.withRecords(offset, Compression.NONE, 0, new SimpleRecord(preparedMs, key, value))
                .buffer();
    }

    /** Replaces the empty log of a partition. */
    private static FileChannel newSegment(Path logDir, TopicPartition partition, long baseOffset) throws IOException {
        Path directory = logDir.resolve(partition.toString());
        for (File file : ResourceUse.tree(directory.toFile()).toList()) {
            if (file.getName().matches("\\d{20}\\..*|leader-epoch-checkpoint")) {
                Files.delete(file.toPath());
            }
        }
        return FileChannel.open(
                directory.resolve(String.format(Locale.ROOT, "%020d.log", baseOffset)),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE);
    }
}
