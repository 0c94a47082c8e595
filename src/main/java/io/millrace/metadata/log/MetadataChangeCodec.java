package io.millrace.metadata.log;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.BrokerUnregistered;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.GroupConfigChanged;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.SessionsRevoked;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.TopicRegistration;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Serializes one metadata change: a kind byte, then the fields as encoded by {@link Fields}. New fields are only ever
 * appended to a kind; a change in meaning requires a new kind. Kinds 2 to 5 and 9 predate clustering and are read but
 * no longer written. Newer kinds are in {@link FeatureChangeCodec}. Stateless.
 */
final class MetadataChangeCodec {
    private static final byte CLUSTER_ID_SET = 1;
    private static final byte TOPIC_CREATED = 2;
    private static final byte PARTITIONS_ADDED = 3;
    private static final byte PARTITION_CHANGED = 4;
    private static final byte TOPIC_DELETED = 5;
    private static final byte DELETED_TOPIC_FORGOTTEN = 6;
    private static final byte TOPIC_CONFIG_CHANGED = 7;
    private static final byte BROKER_CONFIG_CHANGED = 8;
    private static final byte BROKER_REGISTERED = 9;
    private static final byte PRODUCER_IDS_ALLOCATED = 10;
    private static final byte TOPIC_CREATED_2 = 11;
    private static final byte PARTITIONS_ADDED_2 = 12;
    private static final byte PARTITION_CHANGED_2 = 13;
    private static final byte TOPIC_DELETED_2 = 14;
    private static final byte DELETED_TOPIC_CLEARED = 15;
    private static final byte BROKER_REGISTERED_2 = 16;
    private static final byte BROKER_UNREGISTERED = 17;
    private static final byte CONTROLLER_ELECTED = 18;
    private static final byte GROUP_CONFIG_CHANGED = 19;

    private MetadataChangeCodec() {}

    static void write(DataOutput out, MetadataChange change) throws IOException {
        if (change.kind() == ChangeKind.REPLICA_SAFETY) {
            out.writeByte(ChangeKind.REPLICA_SAFETY.number());
            writeWithoutElectionState(out, change);
            ElectionFields.write(out, change);
        } else {
            writeWithoutElectionState(out, change);
        }
    }

    private static void writeWithoutElectionState(DataOutput out, MetadataChange change) throws IOException {
        switch (change) {
            case ClusterIdSet named -> {
                out.writeByte(CLUSTER_ID_SET);
                out.writeUTF(named.clusterId());
            }
            case TopicCreated created -> {
                out.writeByte(TOPIC_CREATED_2);
                TopicRegistration topic = created.topic();
                Fields.writeTopicId(out, topic.id());
                out.writeUTF(topic.name());
                Fields.writeConfigs(out, topic.overrides());
                Fields.writeList(out, topic.partitions(), Fields::writePartition);
            }
            case PartitionsAdded added -> {
                out.writeByte(PARTITIONS_ADDED_2);
                Fields.writeTopicId(out, added.topicId());
                Fields.writeList(out, added.partitions(), Fields::writePartition);
            }
            case PartitionChanged changed -> {
                out.writeByte(PARTITION_CHANGED_2);
                Fields.writeTopicId(out, changed.topicId());
                Fields.writePartition(out, changed.partition());
            }
            case TopicDeleted deleted -> {
                out.writeByte(TOPIC_DELETED_2);
                Fields.writeTopicId(out, deleted.topicId());
                Fields.writeList(out, deleted.holders(), DataOutput::writeInt);
            }
            case DeletedTopicCleared cleared -> {
                out.writeByte(DELETED_TOPIC_CLEARED);
                Fields.writeTopicId(out, cleared.topicId());
                out.writeInt(cleared.nodeId());
            }
            case DeletedTopicForgotten forgotten -> {
                out.writeByte(DELETED_TOPIC_FORGOTTEN);
                Fields.writeTopicId(out, forgotten.topicId());
            }
            case TopicConfigChanged config -> {
                out.writeByte(TOPIC_CONFIG_CHANGED);
                Fields.writeTopicId(out, config.topicId());
                Fields.writeConfigs(out, config.overrides());
            }
            case BrokerConfigChanged config -> {
                out.writeByte(BROKER_CONFIG_CHANGED);
                out.writeInt(config.nodeId());
                Fields.writeConfigs(out, config.overrides());
            }
            case SessionsRevoked sessions -> {
                out.writeByte(BROKER_CONFIG_CHANGED);
                out.writeInt(ClusterImage.REVOKED_SESSIONS);
                Fields.writeConfigs(out, SessionFields.toConfigs(sessions.revoked()));
            }
            case GroupConfigChanged config -> {
                out.writeByte(GROUP_CONFIG_CHANGED);
                out.writeUTF(config.groupId());
                Fields.writeConfigs(out, config.overrides());
            }
            case BrokerRegistered registered -> {
                out.writeByte(BROKER_REGISTERED_2);
                Fields.writeBroker(out, registered.broker());
            }
            case BrokerUnregistered unregistered -> {
                out.writeByte(BROKER_UNREGISTERED);
                out.writeInt(unregistered.nodeId());
            }
            case ControllerElected elected -> {
                out.writeByte(CONTROLLER_ELECTED);
                out.writeInt(elected.nodeId());
                out.writeInt(elected.controllerEpoch());
            }
            case ProducerIdsAllocated claimed -> {
                out.writeByte(PRODUCER_IDS_ALLOCATED);
                out.writeLong(claimed.nextProducerId());
            }
            default -> FeatureChangeCodec.write(out, change);
        }
    }

    static MetadataChange read(DataInput in) throws IOException {
        byte kind = in.readByte();
        return kind == ChangeKind.REPLICA_SAFETY.number()
                ? ElectionFields.read(in, read(in.readByte(), in))
                : read(kind, in);
    }

    private static MetadataChange read(byte kind, DataInput in) throws IOException {
        return switch (kind) {
            case CLUSTER_ID_SET -> new ClusterIdSet(in.readUTF());
            case TOPIC_CREATED ->
                new TopicCreated(new TopicRegistration(
                        Fields.readTopicId(in),
                        in.readUTF(),
                        Fields.readConfigs(in),
                        Fields.readList(in, Fields::readLegacyPartition)));
            case TOPIC_CREATED_2 ->
                new TopicCreated(new TopicRegistration(
                        Fields.readTopicId(in),
                        in.readUTF(),
                        Fields.readConfigs(in),
                        Fields.readList(in, Fields::readPartition)));
            case PARTITIONS_ADDED ->
                new PartitionsAdded(Fields.readTopicId(in), Fields.readList(in, Fields::readLegacyPartition));
            case PARTITIONS_ADDED_2 ->
                new PartitionsAdded(Fields.readTopicId(in), Fields.readList(in, Fields::readPartition));
            case PARTITION_CHANGED -> new PartitionChanged(Fields.readTopicId(in), Fields.readLegacyPartition(in));
            case PARTITION_CHANGED_2 -> new PartitionChanged(Fields.readTopicId(in), Fields.readPartition(in));
            case TOPIC_DELETED -> new TopicDeleted(Fields.readTopicId(in), List.of());
            case TOPIC_DELETED_2 -> new TopicDeleted(Fields.readTopicId(in), Fields.readList(in, DataInput::readInt));
            case DELETED_TOPIC_CLEARED -> new DeletedTopicCleared(Fields.readTopicId(in), in.readInt());
            case DELETED_TOPIC_FORGOTTEN -> new DeletedTopicForgotten(Fields.readTopicId(in));
            case TOPIC_CONFIG_CHANGED -> new TopicConfigChanged(Fields.readTopicId(in), Fields.readConfigs(in));
            case BROKER_CONFIG_CHANGED -> {
                int node = in.readInt();
                Map<String, String> configs = Fields.readConfigs(in);
                yield node == ClusterImage.REVOKED_SESSIONS
                        ? new SessionsRevoked(SessionFields.fromConfigs(configs))
                        : new BrokerConfigChanged(node, configs);
            }
            case GROUP_CONFIG_CHANGED -> new GroupConfigChanged(in.readUTF(), Fields.readConfigs(in));
            case BROKER_REGISTERED ->
                new BrokerRegistered(new BrokerRegistration(
                        in.readInt(), Fields.readList(in, Fields::readEndpoint), Fields.readOptional(in)));
            case BROKER_REGISTERED_2 -> new BrokerRegistered(Fields.readBroker(in));
            case BROKER_UNREGISTERED -> new BrokerUnregistered(in.readInt());
            case CONTROLLER_ELECTED -> new ControllerElected(in.readInt(), in.readInt());
            case PRODUCER_IDS_ALLOCATED -> new ProducerIdsAllocated(in.readLong());
            default -> FeatureChangeCodec.read(kind, in);
        };
    }
}
