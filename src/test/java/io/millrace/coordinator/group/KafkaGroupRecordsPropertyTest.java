package io.millrace.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.KafkaMessages;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.GroupEventCodec;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.CoordinatorRecordType;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever Kafka can write about groups is read, and written again as Kafka would write it. */
class KafkaGroupRecordsPropertyTest {
    private static final int MESSAGES = 300;

    private final GroupEventCodec codec = new GroupEventCodec();

    static Stream<Arguments> everyVersion() {
        return Stream.of(
                        CoordinatorRecordType.LEGACY_OFFSET_COMMIT,
                        CoordinatorRecordType.OFFSET_COMMIT,
                        CoordinatorRecordType.GROUP_METADATA,
                        CoordinatorRecordType.CONSUMER_GROUP_METADATA,
                        CoordinatorRecordType.CONSUMER_GROUP_MEMBER_METADATA,
                        CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_METADATA,
                        CoordinatorRecordType.CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER,
                        CoordinatorRecordType.CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT)
                .flatMap(type -> Stream.iterate(
                                (int) type.lowestSupportedVersion(),
                                version -> version <= type.highestSupportedVersion(),
                                version -> version + 1)
                        .map(version -> Arguments.of(type, version)));
    }

    @ParameterizedTest
    @MethodSource("everyVersion")
    void readsWhatKafkaWritesAndWritesItAsKafkaDoes(CoordinatorRecordType type, int version) {
        Random random = Seeds.random("KafkaGroupRecords " + type, version);
        KafkaMessages messages = new KafkaMessages(random);
        for (int round = 0; round < MESSAGES; round++) {
            ApiMessage key = messages.fill(type.newRecordKey(), 0);
            ApiMessage value = possible(messages.fill(type.newRecordValue(), version), random);

            GroupEvent event = codec.decode(KafkaMessages.key(key), KafkaMessages.value(value, version))
                    .orElseThrow();
            EncodedEvent written = codec.encode(event);

            ByteBuffer writtenValue = Objects.requireNonNull(written.value());
            ApiMessage asWritten =
                    asWeWrite(KafkaMessages.read(type.newRecordValue(), KafkaMessages.value(value, version)));
            if (type != CoordinatorRecordType.LEGACY_OFFSET_COMMIT) {
                assertThat(written.key()).isEqualTo(KafkaMessages.key(key));
                ByteBuffer kafkas = KafkaMessages.value(asWritten, writtenValue.getShort(0));
                assertThat(KafkaMessages.read(type.newRecordValue(), writtenValue))
                        .isEqualTo(KafkaMessages.read(type.newRecordValue(), kafkas));
                if (!isConsumer(asWritten)) {
                    assertThat(writtenValue).as("%s", value).isEqualTo(kafkas);
                }
            }
            assertThat(codec.decode(written.key(), writtenValue)).contains(event);
        }
    }

    /** Whether it has the one null that is written in more bytes than Kafka needs. */
    private static boolean isConsumer(ApiMessage message) {
        return message instanceof ConsumerGroupMemberMetadataValue member && member.classicMemberMetadata() == null;
    }

    /** What a coordinator of Kafka takes care of: lists in order and without doubles, epochs for all partitions or for none. */
    private static ApiMessage possible(ApiMessage message, Random random) {
        if (message instanceof ConsumerGroupMemberMetadataValue member) {
            member.setSubscribedTopicNames(List.copyOf(new TreeSet<>(member.subscribedTopicNames())));
        } else if (message instanceof ConsumerGroupTargetAssignmentMemberValue target) {
            target.topicPartitions().forEach(topic -> topic.setPartitions(ascending(topic.partitions())));
            target.topicPartitions().removeIf(topic -> topic.partitions().isEmpty());
            target.topicPartitions().sort(KafkaGroupRecordsPropertyTest::compareIds);
        } else if (message instanceof ConsumerGroupCurrentMemberAssignmentValue progress) {
            progress.setState((byte) random.nextInt(3));
            arrange(progress.assignedPartitions(), random);
            arrange(progress.partitionsPendingRevocation(), random);
        }
        return message;
    }

    private static int compareIds(
            ConsumerGroupTargetAssignmentMemberValue.TopicPartition one,
            ConsumerGroupTargetAssignmentMemberValue.TopicPartition other) {
        return compare(one.topicId(), other.topicId());
    }

    private static int compare(Uuid one, Uuid other) {
        int most = Long.compare(one.getMostSignificantBits(), other.getMostSignificantBits());
        return most != 0 ? most : Long.compare(one.getLeastSignificantBits(), other.getLeastSignificantBits());
    }

    private static void arrange(List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> topics, Random random) {
        for (ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions topic : topics) {
            topic.setPartitions(ascending(topic.partitions()));
            if (topic.assignmentEpochs() != null) {
                List<Integer> epochs = new ArrayList<>();
                topic.partitions().forEach(_ -> epochs.add(random.nextInt(9)));
                topic.setAssignmentEpochs(epochs);
            }
        }
        topics.removeIf(topic -> topic.partitions().isEmpty());
        topics.sort((one, other) -> compare(one.topicId(), other.topicId()));
    }

    private static List<Integer> ascending(List<Integer> partitions) {
        return List.copyOf(new TreeSet<>(
                partitions.stream().map(partition -> partition & 0xFFFF).toList()));
    }

    /** What we say more or less than the message that was read. */
    private static ApiMessage asWeWrite(ApiMessage message) {
        forgetUnknown(message);
        if (message instanceof ConsumerGroupCurrentMemberAssignmentValue progress) {
            Stream.of(progress.assignedPartitions(), progress.partitionsPendingRevocation())
                    .flatMap(List::stream)
                    .filter(topic -> topic.assignmentEpochs() == null)
                    .forEach(topic -> topic.setAssignmentEpochs(
                            Collections.nCopies(topic.partitions().size(), progress.memberEpoch())));
        } else if (message instanceof GroupMetadataValue group) {
            group.members().stream()
                    .filter(member -> member.rebalanceTimeout() < 0)
                    .forEach(member -> member.setRebalanceTimeout(member.sessionTimeout()));
        } else if (message instanceof ConsumerGroupMemberMetadataValue member
                && "".equals(member.subscribedTopicRegex())) {
            member.setSubscribedTopicRegex(null);
        } else if (message instanceof OffsetCommitValue) {
            return message;
        }
        return message;
    }

    private static void forgetUnknown(ApiMessage message) {
        message.unknownTaggedFields().clear();
        if (message instanceof GroupMetadataValue group) {
            group.members().forEach(member -> member.unknownTaggedFields().clear());
        } else if (message instanceof ConsumerGroupMemberMetadataValue member
                && member.classicMemberMetadata() != null) {
            member.classicMemberMetadata().unknownTaggedFields().clear();
            member.classicMemberMetadata()
                    .supportedProtocols()
                    .forEach(protocol -> protocol.unknownTaggedFields().clear());
        } else if (message instanceof ConsumerGroupTargetAssignmentMemberValue target) {
            target.topicPartitions()
                    .forEach(topic -> topic.unknownTaggedFields().clear());
        } else if (message instanceof ConsumerGroupCurrentMemberAssignmentValue progress) {
            progress.assignedPartitions()
                    .forEach(topic -> topic.unknownTaggedFields().clear());
            progress.partitionsPendingRevocation()
                    .forEach(topic -> topic.unknownTaggedFields().clear());
        }
    }
}
