package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.PartitionId;
import io.millrace.common.Secret;
import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.Demotion;
import io.millrace.metadata.ElectionState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.RestoreState;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.TokenScope;
import io.millrace.security.delegation.ApiToken;
import io.millrace.security.delegation.DelegationToken;
import io.millrace.security.login.OldPassword;
import io.millrace.security.login.RevokedSessions;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Every type of metadata record has a codec, an effect on the state, and a place in snapshots. */
class MetadataChangeCoverageTest {
    private static final TopicId TOPIC = new TopicId(1, 1);
    private static final Map<String, String> CONFIGS = Map.of("key", "value");
    private static final TopicRegistration ORDERS =
            new TopicRegistration(TOPIC, "orders", Map.of(), List.of(partition(0, 0)));
    private static final PartitionRegistration OFFLINE = new PartitionRegistration(
                    1, -1, 5, 6, List.of(1, 2), List.of())
            .withElection(new ElectionState(List.of(1), 3, List.of(2), List.of(new ElectionState.LogEnd(2, 4, 70))));
    private static final ViewRegistration VIEW =
            new ViewRegistration(new TopicId(2, 2), "orders-eu", TOPIC, Map.of("view.of", "orders"));
    private static final ResourcePattern PATTERN = new ResourcePattern(ResourceKind.TOPIC, "orders", false);
    private static final MoveRegistration MOVE = new MoveRegistration(
            new PartitionId(TOPIC, 0), "orders", List.of(1, 2), List.of(1, 3), "disk", "Why.", 5, 7, Optional.empty());

    /** A record of each type, in an order in which each one changes the state. */
    static final List<MetadataChange> HISTORY = List.of(
            new MetadataChange.ClusterIdSet("cluster"),
            new MetadataChange.KafkaImported(new ImportedKafkaMetadata("source", List.of())),
            new MetadataChange.BrokerRegistered(new BrokerRegistration(1, List.of(), Optional.empty())),
            new MetadataChange.ControllerElected(1, 1),
            new MetadataChange.TopicCreated(ORDERS),
            new MetadataChange.PartitionsAdded(TOPIC, List.of(partition(1, 0))),
            new MetadataChange.PartitionChanged(TOPIC, partition(1, 1)),
            new MetadataChange.PartitionChanged(TOPIC, OFFLINE),
            new MetadataChange.TopicCreated(
                    new TopicRegistration(TOPIC, "orders", Map.of(), List.of(partition(0, 1), OFFLINE))),
            new MetadataChange.TopicConfigChanged(TOPIC, CONFIGS),
            new MetadataChange.BrokerConfigChanged(1, CONFIGS),
            new MetadataChange.GroupConfigChanged("group", CONFIGS),
            new MetadataChange.ClientMetricsChanged("subscription", CONFIGS),
            new MetadataChange.ProducerIdsAllocated(1_000),
            new MetadataChange.SchemaIdsAssigned(".", 17),
            new MetadataChange.SharedSecretSet(Secret.of("secret")),
            new MetadataChange.UserChanged(
                    "ann",
                    List.of(ScramCredential.of(ScramMechanism.SHA_256, Secret.of("password"), new byte[16], 4_096))),
            new MetadataChange.OldPasswordKept(
                    "ann",
                    new OldPassword(
                            List.of(ScramCredential.of(ScramMechanism.SHA_256, Secret.of("old"), new byte[16], 4_096)),
                            1_000)),
            new MetadataChange.SessionsRevoked(new RevokedSessions(Map.of("owner", 1L))),
            new MetadataChange.AclsChanged(
                    PATTERN, List.of(new AclEntry(PATTERN, "User:ann", "*", Operation.READ, true))),
            new MetadataChange.RoleChanged("analyst", Set.of("User:ann")),
            new MetadataChange.QuotaChanged(
                    new QuotaEntity(Map.of(QuotaEntityType.USER, Optional.of("ann"))),
                    Map.of(QuotaKind.PRODUCED_BYTES, 1_000.0)),
            new MetadataChange.TokenChanged(
                    "token", Optional.of(new DelegationToken("token", "User:ann", "User:ann", List.of(), 1, 3, 2))),
            new MetadataChange.TokenChanged(
                    "own",
                    Optional.of(new DelegationToken(
                            "own", "User:ann", "User:ann", List.of(), 1, 3, 2, Optional.of(Set.of("ops", "dev"))))),
            new MetadataChange.ApiTokenChanged(
                    "id",
                    Optional.of(new ApiToken(
                            "shop",
                            new ApiToken.Owner("ann", Set.of("ops"), true),
                            "User:root",
                            new TokenScope(
                                    "id", List.of(Operation.READ), List.of("orders", "shop.*"), List.of("billing")),
                            1,
                            2,
                            Secret.of("hash")))),
            new MetadataChange.ApiTokenChanged("id", Optional.empty()),
            new MetadataChange.MirrorLinked(new MirrorLink("east", CONFIGS, NameFilter.ALL, NameFilter.ALL, 0)),
            new MetadataChange.MirrorTopicChanged(TOPIC, new MirrorTopic("east", true)),
            new MetadataChange.MirrorTopicChanged(TOPIC, new MirrorTopic("east", true).withSourceConfigs(CONFIGS)),
            new MetadataChange.MirrorUnlinked("east"),
            new MetadataChange.TierChanged(TOPIC, 0, Optional.of(new RemoteLogRange(1, 10, 7, 5, 10, 1, 100, 2))),
            new MetadataChange.MoveChanged(MOVE),
            new MetadataChange.MoveChanged(MOVE.ended(MoveRegistration.Result.CANCELED, 9, "Broker 3 is down.")),
            new MetadataChange.MoveChanged(MOVE),
            new MetadataChange.BrokerRegistered(
                    new BrokerRegistration(9, List.of(), Optional.empty()).withState(BrokerRegistration.State.JOINING)),
            new MetadataChange.BrokerRegistered(new BrokerRegistration(8, List.of(), Optional.empty())
                    .withDemotion(Optional.of(new Demotion(Demotion.Cause.SLOW_DISK, "an fsync took 500 ms")))),
            new MetadataChange.ViewChanged(VIEW),
            new MetadataChange.ViewChanged(VIEW.id(), Optional.empty()),
            new MetadataChange.ViewChanged(VIEW),
            new MetadataChange.TopicDeleted(TOPIC, List.of(1, 2)),
            new MetadataChange.TopicSoftDeleted(TOPIC, Optional.of(SoftDeletedTopic.remoteOnly(ORDERS, 1))),
            new MetadataChange.TopicSoftDeleted(
                    TOPIC,
                    Optional.of(new SoftDeletedTopic(
                            new TopicRegistration(TOPIC, "orders", CONFIGS, List.of(partition(0, 1), OFFLINE)),
                            1,
                            true,
                            9))),
            new MetadataChange.RestoreStateChanged(
                    TOPIC,
                    new RestoreState(
                            new TopicId(8, 9),
                            List.of(7L, 0L),
                            List.of(3L),
                            List.of(new ViewRegistration(new TopicId(8, 10), "kept", TOPIC, CONFIGS)))),
            new MetadataChange.MarkersSkipped(TOPIC, List.of()),
            new MetadataChange.MarkersSkipped(
                    TOPIC,
                    List.of(
                            new SkippedMarkers.Marker(new SkippedMarkers.Writer(1, 7), 5, (short) 2, true),
                            new SkippedMarkers.Marker(new SkippedMarkers.Writer(1, 7), 6, (short) 3, false))),
            new MetadataChange.TopicPurged(TOPIC, 7, true),
            new MetadataChange.TopicPurged(TOPIC, 8, true, Optional.of("orders")),
            new MetadataChange.DeletedTopicCleared(TOPIC, 1),
            new MetadataChange.DeletedTopicForgotten(TOPIC),
            new MetadataChange.BrokerUnregistered(1),
            new MetadataChange.FeatureLevelRaised(ChangeKind.HIGHEST),
            new MetadataChange.QuorumElectionsEnabled());

    @Test
    void theHistoryHasARecordOfEveryType() {
        assertThat(HISTORY).<Class<?>>map(Object::getClass).contains(MetadataChange.class.getPermittedSubclasses());
    }

    @Test
    void everyRecordIsReadAsItWasWritten() throws IOException {
        for (MetadataChange change : HISTORY) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            MetadataChangeCodec.write(new DataOutputStream(bytes), change);
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));

            assertThat(MetadataChangeCodec.read(in)).isEqualTo(change);
            assertThat(in.available()).as("bytes left after %s", change).isZero();
        }
    }

    @Test
    void everyRecordChangesTheStateAndSurvivesASnapshot() {
        ClusterState empty = ClusterState.empty(-1);
        ClusterState before = empty;
        for (MetadataChange change : HISTORY) {
            ClusterState after = before.apply(List.of(change)).withVersion(0);

            assertThat(after.equals(before))
                    .as("the state is unchanged after %s", change)
                    .isEqualTo(change instanceof MetadataChange.QuorumElectionsEnabled);
            assertThat(empty.apply(after.toChanges()).withVersion(0))
                    .as("the snapshot after %s", change)
                    .isEqualTo(after);
            before = after;
        }
    }

    private static PartitionRegistration partition(int number, int epoch) {
        return new PartitionRegistration(number, 1, epoch, epoch, List.of(1, 2), List.of(1), List.of(), List.of());
    }
}
