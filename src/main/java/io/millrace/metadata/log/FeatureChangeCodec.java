package io.millrace.metadata.log;

import io.millrace.common.Secret;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.AclsChanged;
import io.millrace.metadata.MetadataChange.ApiTokenChanged;
import io.millrace.metadata.MetadataChange.ClientMetricsChanged;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.MetadataChange.MarkersSkipped;
import io.millrace.metadata.MetadataChange.MirrorLinked;
import io.millrace.metadata.MetadataChange.MirrorTopicChanged;
import io.millrace.metadata.MetadataChange.MirrorUnlinked;
import io.millrace.metadata.MetadataChange.MoveChanged;
import io.millrace.metadata.MetadataChange.OldPasswordKept;
import io.millrace.metadata.MetadataChange.QuorumElectionsEnabled;
import io.millrace.metadata.MetadataChange.QuotaChanged;
import io.millrace.metadata.MetadataChange.RoleChanged;
import io.millrace.metadata.MetadataChange.SchemaIdsAssigned;
import io.millrace.metadata.MetadataChange.SharedSecretSet;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.MetadataChange.TokenChanged;
import io.millrace.metadata.MetadataChange.TopicPurged;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.MetadataChange.UserChanged;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.security.login.OldPassword;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Serializes the changes that have a {@link ChangeKind} of their own, each after its number. Stateless.
 */
final class FeatureChangeCodec {
    private FeatureChangeCodec() {}

    static void write(DataOutput out, MetadataChange change) throws IOException {
        out.writeByte(change.kind().number());
        switch (change) {
            case KafkaImported taken -> {
                out.writeUTF(taken.imported().source());
                Fields.writeList(out, taken.imported().records(), Fields::writeKafkaRecord);
            }
            case UserChanged user -> {
                out.writeUTF(user.user());
                Fields.writeList(out, user.credentials(), CredentialFields::write);
            }
            case OldPasswordKept kept -> {
                out.writeUTF(kept.user());
                Fields.writeList(out, kept.password().credentials(), CredentialFields::write);
                out.writeLong(kept.password().untilMs());
            }
            case SharedSecretSet shared -> out.writeUTF(shared.secret().reveal());
            case AclsChanged ruled -> AclFields.write(out, ruled);
            case QuotaChanged quota -> QuotaFields.write(out, quota);
            case ClientMetricsChanged metrics -> {
                out.writeUTF(metrics.subscription());
                Fields.writeConfigs(out, metrics.overrides());
            }
            case RoleChanged role -> {
                out.writeUTF(role.role());
                Fields.writeList(out, role.members().stream().sorted().toList(), DataOutput::writeUTF);
            }
            case ApiTokenChanged token -> ApiTokenFields.write(out, token);
            case TokenChanged token -> TokenFields.write(out, token);
            case FeatureLevelRaised raised -> out.writeInt(raised.level());
            case MirrorLinked linked -> MirrorFields.write(out, linked.link());
            case MirrorUnlinked unlinked -> out.writeUTF(unlinked.name());
            case MirrorTopicChanged mirror -> {
                Fields.writeTopicId(out, mirror.topicId());
                MirrorFields.write(out, mirror.mirror());
            }
            case TierChanged tier -> TierFields.write(out, tier);
            case TopicSoftDeleted shelved -> TierFields.write(out, shelved);
            case TopicPurged purged -> {
                Fields.writeTopicId(out, purged.topicId());
                out.writeLong(purged.version());
                out.writeBoolean(purged.requested());
                if (purged.name().isPresent()) {
                    out.writeUTF(purged.name().get());
                }
            }
            case MetadataChange.RestoreStateChanged restore -> RestoreFields.write(out, restore);
            case MarkersSkipped skipped -> {
                Fields.writeTopicId(out, skipped.topicId());
                Fields.writeList(out, skipped.markers(), FeatureChangeCodec::writeMarker);
            }
            case SchemaIdsAssigned assigned -> {
                out.writeUTF(assigned.context());
                out.writeInt(assigned.highestId());
            }
            case MoveChanged changed -> MoveFields.write(out, changed.move());
            case ViewChanged changed -> ViewFields.write(out, changed);
            case QuorumElectionsEnabled _ -> {} // This one has no fields.
            case MetadataChange.ClusterIdSet _,
                    MetadataChange.TopicCreated _,
                    MetadataChange.PartitionsAdded _,
                    MetadataChange.PartitionChanged _,
                    MetadataChange.TopicDeleted _,
                    MetadataChange.DeletedTopicCleared _,
                    MetadataChange.DeletedTopicForgotten _,
                    MetadataChange.TopicConfigChanged _,
                    MetadataChange.BrokerConfigChanged _,
                    MetadataChange.SessionsRevoked _,
                    MetadataChange.GroupConfigChanged _,
                    MetadataChange.BrokerRegistered _,
                    MetadataChange.BrokerUnregistered _,
                    MetadataChange.ControllerElected _,
                    MetadataChange.ProducerIdsAllocated _ ->
                throw new IllegalArgumentException(
                        change.getClass().getSimpleName() + " is encoded by MetadataChangeCodec");
        }
    }

    static MetadataChange read(byte type, DataInput in) throws IOException {
        int number = Byte.toUnsignedInt(type);
        ChangeKind kind = ChangeKind.forNumber(number)
                .orElseThrow(() -> new NewerVersionException("a metadata record of type " + number + " was"));
        return switch (kind) {
            case FIRST, REPLICA_SAFETY, BROKER_DEMOTION, QUORUM_OBSERVER ->
                throw new IOException("unexpected metadata record type " + number);
            case KAFKA_IMPORT ->
                new KafkaImported(
                        new ImportedKafkaMetadata(in.readUTF(), Fields.readList(in, Fields::readKafkaRecord)));
            case USER -> new UserChanged(in.readUTF(), Fields.readList(in, CredentialFields::read));
            case OLD_PASSWORD ->
                new OldPasswordKept(
                        in.readUTF(), new OldPassword(Fields.readList(in, CredentialFields::read), in.readLong()));
            case SHARED_SECRET -> new SharedSecretSet(Secret.of(in.readUTF()));
            case ACL -> AclFields.read(in);
            case QUOTA -> QuotaFields.read(in);
            case CLIENT_METRICS -> new ClientMetricsChanged(in.readUTF(), Fields.readConfigs(in));
            case ROLE -> new RoleChanged(in.readUTF(), Set.copyOf(Fields.readList(in, DataInput::readUTF)));
            case DELEGATION_TOKEN, TOKEN_GROUPS -> TokenFields.read(in, kind);
            case API_TOKEN -> ApiTokenFields.read(in);
            case LEVEL -> level(in.readInt());
            case QUORUM_ELECTIONS -> new QuorumElectionsEnabled();
            case MIRROR_LINK -> new MirrorLinked(MirrorFields.readLink(in));
            case MIRROR_LINK_OPTIONS ->
                new MirrorLinked(MirrorFields.readLink(in).with(MirrorFields.readOptions(in)));
            case MIRROR_LINK_END -> new MirrorUnlinked(in.readUTF());
            case BALANCER_MOVE -> new MoveChanged(MoveFields.read(in));
            case SCHEMA_IDS -> new SchemaIdsAssigned(in.readUTF(), in.readInt());
            case VIEW -> ViewFields.read(in);
            case RESTORE_STATE -> RestoreFields.read(in);
            case PURGED_TOPIC -> new TopicPurged(Fields.readTopicId(in), in.readLong(), in.readBoolean());
            case SKIPPED_MARKERS ->
                new MarkersSkipped(Fields.readTopicId(in), Fields.readList(in, FeatureChangeCodec::readMarker));
            case PURGED_NAME ->
                new TopicPurged(Fields.readTopicId(in), in.readLong(), in.readBoolean(), Optional.of(in.readUTF()));
            case TIER -> TierFields.read(in);
            case SOFT_DELETED_TOPIC, KEPT_LOGS -> TierFields.readSoftDeleted(in, kind);
            case MIRROR_TOPIC -> new MirrorTopicChanged(Fields.readTopicId(in), MirrorFields.readTopic(in));
            case MIRROR_SOURCE_CONFIGS ->
                new MirrorTopicChanged(
                        Fields.readTopicId(in), MirrorFields.readTopic(in).withSourceConfigs(Fields.readConfigs(in)));
        };
    }

    private static void writeMarker(DataOutput out, SkippedMarkers.Marker marker) throws IOException {
        out.writeInt(marker.writer().partition());
        out.writeLong(marker.writer().producerId());
        out.writeInt(marker.leaderEpoch());
        out.writeShort(marker.producerEpoch());
        out.writeBoolean(marker.commit());
    }

    private static SkippedMarkers.Marker readMarker(DataInput in) throws IOException {
        return new SkippedMarkers.Marker(
                new SkippedMarkers.Writer(in.readInt(), in.readLong()), in.readInt(), in.readShort(), in.readBoolean());
    }

    /** Rejects an unsupported level, because later changes may be of kinds that this version cannot apply. */
    private static FeatureLevelRaised level(int level) throws NewerVersionException {
        if (level > ChangeKind.HIGHEST) {
            throw new NewerVersionException("the cluster is at feature level " + level
                    + ", but this version supports only levels up to " + ChangeKind.HIGHEST + ": the metadata was");
        }
        return new FeatureLevelRaised(level);
    }
}
