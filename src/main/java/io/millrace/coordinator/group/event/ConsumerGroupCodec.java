package io.millrace.coordinator.group.event;

import io.millrace.common.TopicId;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import io.millrace.coordinator.group.assignor.PartitionSet;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Serializes consumer groups. Keys hold the record type, the group ID and, for member records, the member ID. All
 * values are flexible, version 0:
 *
 * <pre>
 *  3 group           epoch int32 · metadata hash int64 (tag 0)
 *  5 member          instance, rack nullable strings · client id, host · topic names · regex nullable · rebalance timeout
 *                    int32 · assignor nullable · classic (tag 0): session timeout int32, protocols: name, bytes
 *  6 target epoch    epoch int32 · assignment timestamp int64 (tag 0)
 *  7 member's target topics: id, partitions
 *  8 progress        epoch, previous epoch int32 · phase int8 · assigned, pending revocation: topics, each with the
 *                    assignment epochs of its partitions (tag 0)
 * </pre>
 */
final class ConsumerGroupCodec {
    static final int GROUP = 3;
    static final int MEMBER = 5;
    static final int TARGET_EPOCH = 6;
    static final int TARGET = 7;
    static final int CURRENT_ASSIGNMENT = 8;

    private static final int VERSION = 0;

    private ConsumerGroupCodec() {}

    static EncodedEvent encode(ConsumerGroupEvent event) {
        return switch (event) {
            case ConsumerGroupEvent.GroupEpoch group -> new EncodedEvent(key(GROUP, group), groupValue(group));
            case ConsumerGroupEvent.MemberSpecified member ->
                new EncodedEvent(key(MEMBER, member, member.memberId()), specValue(member.spec()));
            case ConsumerGroupEvent.TargetEpoch target ->
                new EncodedEvent(key(TARGET_EPOCH, target), targetEpochValue(target));
            case ConsumerGroupEvent.TargetAssigned target ->
                new EncodedEvent(key(TARGET, target, target.memberId()), targetValue(target.target()));
            case ConsumerGroupEvent.MemberProgressed member ->
                new EncodedEvent(
                        key(CURRENT_ASSIGNMENT, member, member.memberId()), currentAssignmentValue(member.progress()));
            case ConsumerGroupEvent.GroupForgotten _ -> new EncodedEvent(key(GROUP, event), null);
            case ConsumerGroupEvent.MemberForgotten member ->
                new EncodedEvent(key(MEMBER, event, member.memberId()), null);
            case ConsumerGroupEvent.TargetForgotten _ -> new EncodedEvent(key(TARGET_EPOCH, event), null);
            case ConsumerGroupEvent.MemberTargetForgotten target ->
                new EncodedEvent(key(TARGET, event, target.memberId()), null);
            case ConsumerGroupEvent.MemberProgressForgotten progress ->
                new EncodedEvent(key(CURRENT_ASSIGNMENT, event, progress.memberId()), null);
        };
    }

    private static ByteBuffer key(int kind, ConsumerGroupEvent event) {
        return new RecordWriter(kind, false).writeString(event.groupId()).finish();
    }

    private static ByteBuffer key(int kind, ConsumerGroupEvent event, String memberId) {
        return new RecordWriter(kind, false)
                .writeString(event.groupId())
                .writeString(memberId)
                .finish();
    }

    private static ByteBuffer groupValue(ConsumerGroupEvent.GroupEpoch group) {
        return endWithLong(new RecordWriter(VERSION, true).writeInt(group.epoch()), group.metadataHash());
    }

    private static ByteBuffer targetEpochValue(ConsumerGroupEvent.TargetEpoch target) {
        return endWithLong(new RecordWriter(VERSION, true).writeInt(target.epoch()), target.assignedMs());
    }

    private static ByteBuffer endWithLong(RecordWriter writer, long tagged) {
        return (tagged == 0 ? writer.end() : writer.endTagged(tagged, RecordWriter::writeLong)).finish();
    }

    private static ByteBuffer specValue(ConsumerMemberSpec spec) {
        RecordWriter writer = new RecordWriter(VERSION, true)
                .writeString(spec.instanceId())
                .writeString(spec.rackId())
                .writeString(spec.client().clientId())
                .writeString(spec.client().clientHost())
                .writeArray(spec.topicNames(), RecordWriter::writeString)
                .writeString(spec.topicRegex())
                .writeInt(spec.rebalanceTimeoutMs())
                .writeString(spec.serverAssignor());
        return writer.endTagged(spec.classic(), ConsumerGroupCodec::writeClassicMetadata)
                .finish();
    }

    /**
     * A nullable structure starts with a varint presence flag. If the field were omitted, Kafka would read an empty
     * structure and treat the member as classic. Null is written as a two-byte varint 0, because early Millrace
     * versions recognize only a negative byte as null.
     */
    private static void writeClassicMetadata(RecordWriter writer, Optional<ClassicMemberMetadata> classic) {
        classic.ifPresentOrElse(
                face -> writePresent(writer, face), () -> writer.writeByte(0x80).writeByte(0));
    }

    private static void writePresent(RecordWriter writer, ClassicMemberMetadata face) {
        writer.writeByte(1)
                .writeInt(face.sessionTimeoutMs())
                .writeArray(
                        face.protocols(),
                        (out, protocol) -> out.writeString(protocol.name())
                                .writeBytes(protocol.metadata().array())
                                .end())
                .end();
    }

    private static ByteBuffer targetValue(PartitionSet target) {
        return write(new RecordWriter(VERSION, true), target).end().finish();
    }

    private static ByteBuffer currentAssignmentValue(CurrentAssignment readCurrentAssignment) {
        RecordWriter writer = new RecordWriter(VERSION, true)
                .writeInt(readCurrentAssignment.memberEpoch())
                .writeInt(readCurrentAssignment.previousEpoch())
                .writeByte(readCurrentAssignment.phase().code());
        write(writer, readCurrentAssignment.assigned(), readCurrentAssignment.since());
        return write(writer, readCurrentAssignment.pendingRevocation(), readCurrentAssignment.since())
                .end()
                .finish();
    }

    private static RecordWriter write(RecordWriter writer, PartitionSet partitions, AssignmentEpochs since) {
        return writer.writeArray(
                TopicPartitions.of(partitions),
                (out, topic) -> out.writeTopicId(topic.topicId())
                        .writeArray(topic.partitions(), RecordWriter::writeInt)
                        .endTagged(
                                since.of(topic.topicId(), topic.partitions()),
                                (field, epochs) -> field.writeArray(epochs, RecordWriter::writeInt)));
    }

    private static RecordWriter write(RecordWriter writer, PartitionSet partitions) {
        return writer.writeArray(
                TopicPartitions.of(partitions),
                (out, topic) -> out.writeTopicId(topic.topicId())
                        .writeArray(topic.partitions(), RecordWriter::writeInt)
                        .end());
    }

    static GroupEvent decode(int kind, RecordReader key, Optional<RecordReader> value) {
        String groupId = key.readString();
        String memberId = kind == GROUP || kind == TARGET_EPOCH ? "" : key.readString();
        return value.map(reader -> decode(kind, groupId, memberId, versioned(reader)))
                .orElseGet(() -> tombstone(kind, groupId, memberId));
    }

    private static RecordReader versioned(RecordReader value) {
        return value.checkVersion(value.readShort(), VERSION).flexible(true);
    }

    private static GroupEvent decode(int kind, String groupId, String memberId, RecordReader value) {
        return switch (kind) {
            case GROUP -> new ConsumerGroupEvent.GroupEpoch(groupId, value.readInt(), taggedLong(value));
            case MEMBER -> new ConsumerGroupEvent.MemberSpecified(groupId, memberId, spec(value));
            case TARGET_EPOCH -> new ConsumerGroupEvent.TargetEpoch(groupId, value.readInt(), taggedLong(value));
            case TARGET -> new ConsumerGroupEvent.TargetAssigned(groupId, memberId, partitions(value));
            default -> new ConsumerGroupEvent.MemberProgressed(groupId, memberId, readCurrentAssignment(value));
        };
    }

    private static GroupEvent tombstone(int kind, String groupId, String memberId) {
        return switch (kind) {
            case GROUP -> new ConsumerGroupEvent.GroupForgotten(groupId);
            case MEMBER -> new ConsumerGroupEvent.MemberForgotten(groupId, memberId);
            case TARGET_EPOCH -> new ConsumerGroupEvent.TargetForgotten(groupId);
            case TARGET -> new ConsumerGroupEvent.MemberTargetForgotten(groupId, memberId);
            default -> new ConsumerGroupEvent.MemberProgressForgotten(groupId, memberId);
        };
    }

    private static long taggedLong(RecordReader value) {
        return value.endTagged(RecordReader::readLong).orElse(0L);
    }

    private static ConsumerMemberSpec spec(RecordReader value) {
        return new ConsumerMemberSpec(
                value.readOptionalString(),
                value.readOptionalString(),
                new ClientIdentity(value.readString(), value.readString()),
                value.readArray(RecordReader::readString),
                value.readOptionalString(),
                value.readInt(),
                value.readOptionalString(),
                value.endTagged(ConsumerGroupCodec::readClassicMetadata).flatMap(Function.identity()));
    }

    /** Null is the byte 0 if Kafka wrote the record, and a negative byte if Millrace did. */
    private static Optional<ClassicMemberMetadata> readClassicMetadata(RecordReader value) {
        if (value.readByte() <= 0) {
            return Optional.empty();
        }
        ClassicMemberMetadata face = new ClassicMemberMetadata(value.readInt(), value.readArray(reader -> {
            MemberProtocol protocol = new MemberProtocol(reader.readString(), OpaqueBytes.of(reader.readBytes()));
            reader.end();
            return protocol;
        }));
        value.end();
        return Optional.of(face);
    }

    private static CurrentAssignment readCurrentAssignment(RecordReader value) {
        int memberEpoch = value.readInt();
        int previousEpoch = value.readInt();
        ReconciliationState phase = ReconciliationState.of(value.readByte());
        Map<TopicId, Map<Integer, Integer>> since = new HashMap<>();
        PartitionSet assigned = partitions(value, memberEpoch, since);
        PartitionSet pending = partitions(value, memberEpoch, since);
        value.end();
        return new CurrentAssignment(memberEpoch, previousEpoch, phase, assigned, pending, new AssignmentEpochs(since));
    }

    /** Also collects the assignment epochs, which default to the member epoch if the record has none. */
    private static PartitionSet partitions(
            RecordReader value, int memberEpoch, Map<TopicId, Map<Integer, Integer>> since) {
        PartitionSet.Builder partitions = PartitionSet.builder();
        value.readArray(reader -> {
            TopicId topic = reader.readTopicId();
            List<Integer> numbers = reader.readArray(RecordReader::readInt);
            List<Integer> epochs = reader.endTagged(field -> field.readNullableArray(RecordReader::readInt))
                    .orElse(List.of());
            Map<Integer, Integer> ofTopic = since.computeIfAbsent(topic, _ -> new HashMap<>());
            for (int index = 0; index < numbers.size(); index++) {
                ofTopic.put(numbers.get(index), index < epochs.size() ? epochs.get(index) : memberEpoch);
            }
            partitions.addAll(topic, numbers);
            return topic;
        });
        return partitions.build();
    }

    private static PartitionSet partitions(RecordReader value) {
        PartitionSet.Builder partitions = PartitionSet.builder();
        List<TopicPartitions> topics = value.readArray(reader -> {
            TopicPartitions topic = new TopicPartitions(reader.readTopicId(), reader.readArray(RecordReader::readInt));
            reader.end();
            return topic;
        });
        topics.forEach(topic -> partitions.addAll(topic.topicId(), topic.partitions()));
        return partitions.build();
    }
}
