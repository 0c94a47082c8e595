package io.millrace.coordinator.group.event;

import io.millrace.common.Invariants;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import io.millrace.coordinator.group.assignor.PartitionSet;
import io.millrace.coordinator.group.event.ShareGroupEvent.SharedTopic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Serializes share groups. Keys hold the record type, the group ID and, for member records, the member ID. All values
 * are flexible, version 0:
 *
 * <pre>
 *  10 member           rack nullable string · client id, host · topic names
 *  11 group            epoch int32 · metadata hash int64
 *  12 target epoch     epoch int32 · assignment timestamp int64 (tag 0)
 *  13 member's target  topics: id, partitions
 *  14 assignment       epoch, previous epoch int32 · state int8 · topics: id, partitions
 *  15 states           initializing, initialized topics: id, name, partitions · deleting topics: id, name
 * </pre>
 */
final class ShareGroupCodec {
    static final int MEMBER = 10;
    static final int GROUP = 11;
    static final int TARGET_EPOCH = 12;
    static final int TARGET = 13;
    static final int CURRENT_ASSIGNMENT = 14;
    static final int STATE_PARTITION_METADATA = 15;

    private static final int VERSION = 0;

    private ShareGroupCodec() {}

    static EncodedEvent encode(ShareGroupEvent event) {
        return switch (event) {
            case ShareGroupEvent.MemberSpecified member -> {
                ShareMemberSpec spec = member.spec();
                yield new EncodedEvent(
                        key(MEMBER, event, member.memberId()),
                        new RecordWriter(VERSION, true)
                                .writeString(spec.rackId())
                                .writeString(spec.client().clientId())
                                .writeString(spec.client().clientHost())
                                .writeArray(spec.topicNames(), RecordWriter::writeString)
                                .end()
                                .finish());
            }
            case ShareGroupEvent.GroupEpoch group ->
                new EncodedEvent(
                        key(GROUP, event),
                        new RecordWriter(VERSION, true)
                                .writeInt(group.epoch())
                                .writeLong(group.metadataHash())
                                .end()
                                .finish());
            case ShareGroupEvent.TargetEpoch target -> {
                RecordWriter value = new RecordWriter(VERSION, true).writeInt(target.epoch());
                yield new EncodedEvent(
                        key(TARGET_EPOCH, event),
                        (target.assignedMs() == 0
                                        ? value.end()
                                        : value.endTagged(target.assignedMs(), RecordWriter::writeLong))
                                .finish());
            }
            case ShareGroupEvent.TargetAssigned target ->
                new EncodedEvent(
                        key(TARGET, event, target.memberId()),
                        write(new RecordWriter(VERSION, true), target.target())
                                .end()
                                .finish());
            case ShareGroupEvent.MemberTold told -> {
                RecordWriter value = new RecordWriter(VERSION, true)
                        .writeInt(told.epoch())
                        .writeInt(told.previousEpoch())
                        .writeByte(ReconciliationState.STABLE.code());
                yield new EncodedEvent(
                        key(CURRENT_ASSIGNMENT, event, told.memberId()),
                        write(value, told.assigned()).end().finish());
            }
            case ShareGroupEvent.StatesKept states ->
                new EncodedEvent(
                        key(STATE_PARTITION_METADATA, event),
                        new RecordWriter(VERSION, true)
                                .writeArray(List.<SharedTopic>of(), ShareGroupCodec::write)
                                .writeArray(states.initialized(), ShareGroupCodec::write)
                                .writeArray(List.<SharedTopic>of(), ShareGroupCodec::write)
                                .end()
                                .finish());
            case ShareGroupEvent.GroupForgotten _ -> new EncodedEvent(key(GROUP, event), null);
            case ShareGroupEvent.MemberForgotten member ->
                new EncodedEvent(key(MEMBER, event, member.memberId()), null);
            case ShareGroupEvent.TargetForgotten _ -> new EncodedEvent(key(TARGET_EPOCH, event), null);
            case ShareGroupEvent.MemberTargetForgotten target ->
                new EncodedEvent(key(TARGET, event, target.memberId()), null);
            case ShareGroupEvent.MemberToldForgotten told ->
                new EncodedEvent(key(CURRENT_ASSIGNMENT, event, told.memberId()), null);
            case ShareGroupEvent.StatesForgotten _ -> new EncodedEvent(key(STATE_PARTITION_METADATA, event), null);
        };
    }

    private static ByteBuffer key(int kind, ShareGroupEvent event) {
        return new RecordWriter(kind, false).writeString(event.groupId()).finish();
    }

    private static ByteBuffer key(int kind, ShareGroupEvent event, String memberId) {
        return new RecordWriter(kind, false)
                .writeString(event.groupId())
                .writeString(memberId)
                .finish();
    }

    private static RecordWriter write(RecordWriter writer, PartitionSet partitions) {
        return writer.writeArray(
                TopicPartitions.of(partitions),
                (out, topic) -> out.writeTopicId(topic.topicId())
                        .writeArray(topic.partitions(), RecordWriter::writeInt)
                        .end());
    }

    private static void write(RecordWriter out, SharedTopic topic) {
        out.writeTopicId(topic.topicId())
                .writeString(topic.name())
                .writeArray(topic.partitions(), RecordWriter::writeInt)
                .end();
    }

    static ShareGroupEvent decode(int kind, RecordReader key, Optional<RecordReader> value) {
        String groupId = key.readString();
        boolean ofMember = kind == MEMBER || kind == TARGET || kind == CURRENT_ASSIGNMENT;
        String memberId = ofMember ? key.readString() : "";
        if (value.isEmpty()) {
            return tombstone(kind, groupId, memberId);
        }
        RecordReader body = value.get();
        int version = body.readShort();
        Invariants.check(version == VERSION, "share group record type %d has unsupported version %d", kind, version);
        body.flexible(true);
        return switch (kind) {
            case MEMBER -> new ShareGroupEvent.MemberSpecified(groupId, memberId, spec(body));
            case GROUP -> new ShareGroupEvent.GroupEpoch(groupId, body.readInt(), body.readLong());
            case TARGET_EPOCH ->
                new ShareGroupEvent.TargetEpoch(
                        groupId,
                        body.readInt(),
                        body.endTagged(RecordReader::readLong).orElse(0L));
            case TARGET -> new ShareGroupEvent.TargetAssigned(groupId, memberId, partitions(body));
            case CURRENT_ASSIGNMENT -> readCurrentAssignment(groupId, memberId, body);
            default -> readStatePartitions(groupId, body);
        };
    }

    private static ShareGroupEvent tombstone(int kind, String groupId, String memberId) {
        return switch (kind) {
            case MEMBER -> new ShareGroupEvent.MemberForgotten(groupId, memberId);
            case GROUP -> new ShareGroupEvent.GroupForgotten(groupId);
            case TARGET_EPOCH -> new ShareGroupEvent.TargetForgotten(groupId);
            case TARGET -> new ShareGroupEvent.MemberTargetForgotten(groupId, memberId);
            case CURRENT_ASSIGNMENT -> new ShareGroupEvent.MemberToldForgotten(groupId, memberId);
            default -> new ShareGroupEvent.StatesForgotten(groupId);
        };
    }

    private static ShareMemberSpec spec(RecordReader body) {
        return new ShareMemberSpec(
                body.readOptionalString(),
                new ClientIdentity(body.readString(), body.readString()),
                body.readArray(RecordReader::readString));
    }

    private static ShareGroupEvent readCurrentAssignment(String groupId, String memberId, RecordReader body) {
        int epoch = body.readInt();
        int previousEpoch = body.readInt();
        body.readByte();
        return new ShareGroupEvent.MemberTold(groupId, memberId, epoch, previousEpoch, partitions(body));
    }

    /** Topics that Kafka was initializing are initialized again, and topics that it was deleting are ignored. */
    private static ShareGroupEvent readStatePartitions(String groupId, RecordReader body) {
        body.readArray(ShareGroupCodec::sharedTopic);
        return new ShareGroupEvent.StatesKept(groupId, body.readArray(ShareGroupCodec::sharedTopic));
    }

    private static SharedTopic sharedTopic(RecordReader body) {
        SharedTopic topic =
                new SharedTopic(body.readTopicId(), body.readString(), body.readArray(RecordReader::readInt));
        body.end();
        return topic;
    }

    private static PartitionSet partitions(RecordReader body) {
        PartitionSet.Builder partitions = PartitionSet.builder();
        body.readArray(reader -> {
                    TopicPartitions topic =
                            new TopicPartitions(reader.readTopicId(), reader.readArray(RecordReader::readInt));
                    reader.end();
                    return topic;
                })
                .forEach(topic -> partitions.addAll(topic.topicId(), topic.partitions()));
        return partitions.build();
    }
}
