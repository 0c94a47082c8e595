package io.millrace.coordinator.group.event;

import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.RecordReader;
import io.millrace.coordinator.RecordWriter;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Serializes streams groups. Keys hold the record type, the group ID and, for member records, the member ID. All values
 * are flexible, version 0:
 *
 * <pre>
 *  17 group            epoch int32 · metadata hash int64 · validated topology epoch int32 (tag 0) · configs: key, value
 *                      (tag 1) · state of Kafka's topology description plugin int32 (tags 2, 3)
 *  19 member           instance, rack nullable strings · client id, host · rebalance timeout, topology epoch int32 · process id ·
 *                      endpoint nullable: host, port uint16 · tags: key, value
 *  20 target epoch     epoch int32 · assignment timestamp int64 (tag 0)
 *  21 member's target  active, standby and warm-up tasks ({@link TasksCodec})
 *  22 progress         epoch, previous epoch int32 · phase int8 · assigned, pending revocation: tasks
 *  23 topology         {@link StreamsTopologyCodec}
 * </pre>
 */
final class StreamsGroupCodec {
    static final int GROUP = 17;
    static final int MEMBER = 19;
    static final int TARGET_EPOCH = 20;
    static final int TARGET = 21;
    static final int CURRENT_ASSIGNMENT = 22;
    static final int TOPOLOGY = 23;

    private static final int VERSION = 0;
    private static final int NONE = -1;
    private static final int PORT = 0xFFFF;

    private StreamsGroupCodec() {}

    static EncodedEvent encode(StreamsGroupEvent event) {
        return switch (event) {
            case StreamsGroupEvent.GroupEpoch group -> new EncodedEvent(key(GROUP, event), value(group));
            case StreamsGroupEvent.TopologyStored stored ->
                new EncodedEvent(
                        key(TOPOLOGY, event),
                        StreamsTopologyCodec.write(new RecordWriter(VERSION, true), stored.topology())
                                .finish());
            case StreamsGroupEvent.MemberSpecified member ->
                new EncodedEvent(key(MEMBER, event, member.memberId()), value(member.spec()));
            case StreamsGroupEvent.TargetEpoch target -> {
                RecordWriter value = new RecordWriter(VERSION, true).writeInt(target.epoch());
                if (target.assignedMs() != 0) {
                    value.tagged(0, target.assignedMs(), RecordWriter::writeLong);
                }
                yield new EncodedEvent(key(TARGET_EPOCH, event), value.end().finish());
            }
            case StreamsGroupEvent.TargetAssigned target ->
                new EncodedEvent(
                        key(TARGET, event, target.memberId()),
                        TasksCodec.write(new RecordWriter(VERSION, true), target.target())
                                .end()
                                .finish());
            case StreamsGroupEvent.MemberProgressed member ->
                new EncodedEvent(key(CURRENT_ASSIGNMENT, event, member.memberId()), value(member.progress()));
            case StreamsGroupEvent.GroupForgotten _ -> new EncodedEvent(key(GROUP, event), null);
            case StreamsGroupEvent.MemberForgotten member ->
                new EncodedEvent(key(MEMBER, event, member.memberId()), null);
            case StreamsGroupEvent.TargetForgotten _ -> new EncodedEvent(key(TARGET_EPOCH, event), null);
            case StreamsGroupEvent.MemberTargetForgotten target ->
                new EncodedEvent(key(TARGET, event, target.memberId()), null);
            case StreamsGroupEvent.MemberProgressForgotten progress ->
                new EncodedEvent(key(CURRENT_ASSIGNMENT, event, progress.memberId()), null);
            case StreamsGroupEvent.TopologyForgotten _ -> new EncodedEvent(key(TOPOLOGY, event), null);
        };
    }

    private static ByteBuffer key(int kind, StreamsGroupEvent event) {
        return new RecordWriter(kind, false).writeString(event.groupId()).finish();
    }

    private static ByteBuffer key(int kind, StreamsGroupEvent event, String memberId) {
        return new RecordWriter(kind, false)
                .writeString(event.groupId())
                .writeString(memberId)
                .finish();
    }

    private static ByteBuffer value(StreamsGroupEvent.GroupEpoch group) {
        RecordWriter value =
                new RecordWriter(VERSION, true).writeInt(group.epoch()).writeLong(group.metadataHash());
        tagUnlessNone(value, 0, group.readyTopologyEpoch());
        if (!group.configs().isEmpty()) {
            value.tagged(1, group.configs(), StreamsGroupCodec::write);
        }
        tagUnlessNone(value, 2, group.storedDescription());
        tagUnlessNone(value, 3, group.failedDescription());
        return value.end().finish();
    }

    private static void tagUnlessNone(RecordWriter value, int tag, int number) {
        if (number != NONE) {
            value.tagged(tag, number, RecordWriter::writeInt);
        }
    }

    private static ByteBuffer value(StreamsMemberSpec spec) {
        RecordWriter value = new RecordWriter(VERSION, true)
                .writeString(spec.instanceId())
                .writeString(spec.rackId())
                .writeString(spec.client().clientId())
                .writeString(spec.client().clientHost())
                .writeInt(spec.rebalanceTimeoutMs())
                .writeInt(spec.topologyEpoch())
                .writeString(spec.processId());
        spec.endpoint()
                .ifPresentOrElse(
                        endpoint -> value.writeByte(1)
                                .writeString(endpoint.host())
                                .writeShort(endpoint.port())
                                .end(),
                        () -> value.writeByte(NONE));
        write(value, spec.tags());
        return value.end().finish();
    }

    private static ByteBuffer value(CurrentTaskAssignment readCurrentAssignment) {
        RecordWriter value = new RecordWriter(VERSION, true)
                .writeInt(readCurrentAssignment.memberEpoch())
                .writeInt(readCurrentAssignment.previousEpoch())
                .writeByte(readCurrentAssignment.phase().streamsCode());
        TasksCodec.write(value, readCurrentAssignment.assigned(), readCurrentAssignment.since());
        return TasksCodec.write(value, readCurrentAssignment.pendingRevocation(), readCurrentAssignment.since())
                .end()
                .finish();
    }

    /** Writes string key-value pairs, which several of Kafka's record types contain. */
    static void write(RecordWriter writer, Map<String, String> pairs) {
        writer.writeArray(
                pairs.entrySet(),
                (out, pair) -> out.writeString(pair.getKey())
                        .writeString(pair.getValue())
                        .end());
    }

    static GroupEvent decode(int kind, RecordReader key, Optional<RecordReader> value) {
        String groupId = key.readString();
        String memberId = kind == MEMBER || kind == TARGET || kind == CURRENT_ASSIGNMENT ? key.readString() : "";
        return value.map(reader -> decode(kind, groupId, memberId, versioned(reader)))
                .orElseGet(() -> tombstone(kind, groupId, memberId));
    }

    private static RecordReader versioned(RecordReader value) {
        return value.checkVersion(value.readShort(), VERSION).flexible(true);
    }

    private static GroupEvent decode(int kind, String groupId, String memberId, RecordReader value) {
        return switch (kind) {
            case GROUP -> group(groupId, value);
            case MEMBER -> new StreamsGroupEvent.MemberSpecified(groupId, memberId, spec(value));
            case TARGET_EPOCH ->
                new StreamsGroupEvent.TargetEpoch(
                        groupId,
                        value.readInt(),
                        value.endTagged(RecordReader::readLong).orElse(0L));
            case TARGET -> new StreamsGroupEvent.TargetAssigned(groupId, memberId, TasksCodec.read(value));
            case CURRENT_ASSIGNMENT ->
                new StreamsGroupEvent.MemberProgressed(groupId, memberId, readCurrentAssignment(value));
            default -> new StreamsGroupEvent.TopologyStored(groupId, StreamsTopologyCodec.read(value));
        };
    }

    private static GroupEvent tombstone(int kind, String groupId, String memberId) {
        return switch (kind) {
            case GROUP -> new StreamsGroupEvent.GroupForgotten(groupId);
            case MEMBER -> new StreamsGroupEvent.MemberForgotten(groupId, memberId);
            case TARGET_EPOCH -> new StreamsGroupEvent.TargetForgotten(groupId);
            case TARGET -> new StreamsGroupEvent.MemberTargetForgotten(groupId, memberId);
            case CURRENT_ASSIGNMENT -> new StreamsGroupEvent.MemberProgressForgotten(groupId, memberId);
            default -> new StreamsGroupEvent.TopologyForgotten(groupId);
        };
    }

    private static StreamsGroupEvent group(String groupId, RecordReader value) {
        int epoch = value.readInt();
        long metadataHash = value.readLong();
        int[] tagged = {NONE, NONE, NONE, NONE};
        SortedMap<String, String> configs = new TreeMap<>();
        value.endEachTagged(tag -> {
            if (tag == 1) {
                configs.putAll(pairs(value.readNullableArray(StreamsGroupCodec::pair)));
            } else if (tag < tagged.length) {
                tagged[tag] = value.readInt();
            }
        });
        return new StreamsGroupEvent.GroupEpoch(groupId, epoch, metadataHash, tagged[0], configs, tagged[2], tagged[3]);
    }

    private static StreamsMemberSpec spec(RecordReader value) {
        return new StreamsMemberSpec(
                value.readOptionalString(),
                value.readOptionalString(),
                new ClientIdentity(value.readString(), value.readString()),
                value.readInt(),
                value.readInt(),
                value.readString(),
                value.readByte() < 0 ? Optional.empty() : Optional.of(endpoint(value)),
                pairs(value.readArray(StreamsGroupCodec::pair)));
    }

    private static StreamsMemberSpec.Endpoint endpoint(RecordReader value) {
        StreamsMemberSpec.Endpoint endpoint =
                new StreamsMemberSpec.Endpoint(value.readString(), value.readShort() & PORT);
        value.end();
        return endpoint;
    }

    private static CurrentTaskAssignment readCurrentAssignment(RecordReader value) {
        int memberEpoch = value.readInt();
        int previousEpoch = value.readInt();
        ReconciliationState phase = ReconciliationState.ofStreams(value.readByte());
        TasksCodec.EpochCollector since = new TasksCodec.EpochCollector(memberEpoch);
        return new CurrentTaskAssignment(
                memberEpoch,
                previousEpoch,
                phase,
                TasksCodec.read(value, since),
                TasksCodec.read(value, since),
                since.epochs());
    }

    static Map.Entry<String, String> pair(RecordReader value) {
        Map.Entry<String, String> pair = Map.entry(value.readString(), value.readString());
        value.end();
        return pair;
    }

    /** The last value of a duplicate key wins. */
    static SortedMap<String, String> pairs(Collection<Map.Entry<String, String>> pairs) {
        SortedMap<String, String> byKey = new TreeMap<>();
        List.copyOf(pairs).forEach(pair -> byKey.put(pair.getKey(), pair.getValue()));
        return byKey;
    }
}
