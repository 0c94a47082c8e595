package io.millrace.metadata;

import io.millrace.common.Secret;
import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.MetadataChange.AclsChanged;
import io.millrace.metadata.MetadataChange.ApiTokenChanged;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.ClientMetricsChanged;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.MetadataChange.GroupConfigChanged;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.MetadataChange.MirrorLinked;
import io.millrace.metadata.MetadataChange.MirrorTopicChanged;
import io.millrace.metadata.MetadataChange.MoveChanged;
import io.millrace.metadata.MetadataChange.OldPasswordKept;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.QuotaChanged;
import io.millrace.metadata.MetadataChange.RoleChanged;
import io.millrace.metadata.MetadataChange.SchemaIdsAssigned;
import io.millrace.metadata.MetadataChange.SessionsRevoked;
import io.millrace.metadata.MetadataChange.SharedSecretSet;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.MetadataChange.TokenChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.MetadataChange.UserChanged;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.imported.ImportedAcls;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.imported.ImportedQuotas;
import io.millrace.metadata.imported.ImportedTokens;
import io.millrace.metadata.imported.ImportedUsers;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.delegation.DelegationToken;
import io.millrace.security.delegation.DelegationTokens;
import io.millrace.security.login.RevokedSessions;
import io.millrace.security.login.Users;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The complete cluster metadata: the published image plus the state that only the controller needs. Immutable.
 *
 * @param controllerEpoch incremented on every controller election; 0 on a standalone broker, which holds none
 * @param nextProducerId the first producer ID that has never been allocated
 * @param imported metadata imported from Kafka
 * @param featureLevel the feature level: the number of the highest {@link ChangeKind} that all brokers are known to support; 0
 *     until determined
 * @param highestSchemaIds the highest schema ID that was ever used, by context of the schema registry
 */
public record ClusterState(
        ClusterImage image,
        int controllerEpoch,
        long nextProducerId,
        ImportedKafkaMetadata imported,
        int featureLevel,
        Map<String, Integer> highestSchemaIds) {
    public ClusterState {
        highestSchemaIds = PersistentMap.copyOf(highestSchemaIds);
    }

    /** Creates a state without schema IDs. */
    public ClusterState(
            ClusterImage image,
            int controllerEpoch,
            long nextProducerId,
            ImportedKafkaMetadata imported,
            int featureLevel) {
        this(image, controllerEpoch, nextProducerId, imported, featureLevel, Map.of());
    }

    /** See {@link DeletionImage#holders}. */
    public Map<TopicId, Set<Integer>> deletedTopics() {
        return image.deletions().holders();
    }

    /** See {@link DeletionImage#restorable}. */
    public Map<TopicId, SoftDeletedTopic> softDeleted() {
        return image.deletions().restorable();
    }

    /** Returns the state of a cluster without topics, with the given broker as controller. */
    public static ClusterState empty(int controllerId) {
        return new ClusterState(
                new ClusterImage(
                        "",
                        0,
                        controllerId,
                        Map.of(),
                        PersistentMap.empty(),
                        PersistentMap.empty(),
                        DynamicConfigs.NONE),
                0,
                0,
                ImportedKafkaMetadata.NONE,
                0);
    }

    /** Returns the state after one commit: applies all changes in order and increments the version. */
    public ClusterState apply(List<MetadataChange> changes) {
        ClusterStateBuilder draft = new ClusterStateBuilder(this);
        changes.forEach(draft::apply);
        return draft.build(image.version() + 1);
    }

    /** Returns how many brokers were registered or unregistered between an earlier state and this one. */
    public long brokerChangesSince(ClusterState earlier) {
        Set<Integer> before = earlier.image().brokers().keySet();
        Set<Integer> now = image.brokers().keySet();
        return before.stream().filter(node -> !now.contains(node)).count()
                + now.stream().filter(node -> !before.contains(node)).count();
    }

    /** See {@link ClusterView#supports}. */
    public boolean isSupported(ChangeKind kind) {
        return !kind.requiresFinalization() || featureLevel >= kind.number();
    }

    /**
     * Returns why a topic cannot be created again with its earlier ID yet. A broker that still has the old logs would
     * mistake them for replicas of the new topic.
     */
    public Optional<String> unfinishedDeletion(TopicId id, String name) {
        Set<Integer> holders = deletedTopics().getOrDefault(id, Set.of());
        return holders.isEmpty()
                ? Optional.empty()
                : Optional.of("The files of " + name + " have not yet been deleted on brokers "
                        + holders.stream().sorted().toList() + ". Retry after the deletion completes.");
    }

    /** Returns this state with another version, for metadata logs that start with a snapshot. */
    public ClusterState withVersion(long version) {
        return new ClusterStateBuilder(this).build(version);
    }

    /** Returns the changes that rebuild this state from an empty one. */
    public List<MetadataChange> toChanges() {
        List<MetadataChange> changes = new ArrayList<>();
        changes.add(new ClusterIdSet(image.clusterId()));
        image.brokers().values().forEach(broker -> changes.add(new BrokerRegistered(broker)));
        image.dynamicConfigs()
                .brokers()
                .forEach((nodeId, overrides) -> changes.add(new BrokerConfigChanged(nodeId, overrides)));
        image.dynamicConfigs()
                .groups()
                .forEach((groupId, overrides) -> changes.add(new GroupConfigChanged(groupId, overrides)));
        image.dynamicConfigs()
                .clientMetrics()
                .forEach((name, overrides) -> changes.add(new ClientMetricsChanged(name, overrides)));
        // Deletions go first: earlier versions could create a mirror topic again before its deletion was complete.
        deletedTopics()
                .forEach((id, holders) -> changes.add(
                        new TopicDeleted(id, holders.stream().sorted().toList())));
        image.topicsByName().values().forEach(topic -> changes.add(new TopicCreated(topic)));
        image.views().byId().values().forEach(view -> changes.add(new ViewChanged(view)));
        changes.add(new ProducerIdsAllocated(nextProducerId));
        if (!imported.equals(ImportedKafkaMetadata.NONE)) {
            changes.add(new KafkaImported(imported));
        }
        Users users = image.security().users();
        if (!users.secret().isEmpty()) {
            changes.add(new SharedSecretSet(Secret.of(users.secret())));
        }
        ImportedUsers.deletedUsers(imported, users).forEach(user -> changes.add(new UserChanged(user, List.of())));
        users.credentials().forEach((user, credentials) -> changes.add(new UserChanged(user, credentials)));
        users.oldPasswords().forEach((user, old) -> changes.add(new OldPasswordKept(user, old)));
        if (!users.revokedSessions().equals(RevokedSessions.NONE)) {
            changes.add(new SessionsRevoked(users.revokedSessions()));
        }
        changes.addAll(aclsSince(ImportedAcls.of(imported)));
        image.security()
                .acls()
                .roles()
                .members()
                .forEach((role, members) -> changes.add(new RoleChanged(role, members)));
        changes.addAll(quotasSince(ImportedQuotas.of(imported)));
        changes.addAll(tokensSince(ImportedTokens.of(imported)));
        image.security().apiTokens().forEach((id, token) -> changes.add(new ApiTokenChanged(id, Optional.of(token))));
        image.mirrors().links().values().forEach(link -> changes.add(new MirrorLinked(link)));
        image.mirrors().topics().forEach((topic, as) -> changes.add(new MirrorTopicChanged(topic, as)));
        image.tiers()
                .forEach(
                        (key, mark) -> changes.add(new TierChanged(key.topicId(), key.partition(), Optional.of(mark))));
        changes.addAll(image.deletions().toChanges());
        highestSchemaIds.forEach((context, id) -> changes.add(new SchemaIdsAssigned(context, id)));
        image.moves().history().forEach(move -> changes.add(new MoveChanged(move)));
        image.moves().inFlight().values().forEach(move -> changes.add(new MoveChanged(move)));
        if (controllerEpoch > 0) {
            changes.add(new ControllerElected(image.controllerId(), controllerEpoch));
        }
        if (featureLevel > 0) {
            changes.add(new FeatureLevelRaised(featureLevel));
        }
        return changes;
    }

    /** Returns the changes to delegation tokens relative to those imported from Kafka. */
    private List<MetadataChange> tokensSince(DelegationTokens before) {
        Map<String, DelegationToken> now = image.security().tokens().byId();
        List<MetadataChange> changes = new ArrayList<>();
        before.byId().keySet().stream()
                .filter(id -> !now.containsKey(id))
                .forEach(id -> changes.add(new TokenChanged(id, Optional.empty())));
        now.forEach((id, token) -> {
            if (!token.equals(before.byId().get(id))) {
                changes.add(new TokenChanged(id, Optional.of(token)));
            }
        });
        return changes;
    }

    /** Returns the changes to quotas relative to those imported from Kafka. */
    private List<MetadataChange> quotasSince(ClientQuotas before) {
        Map<QuotaEntity, Map<QuotaKind, Double>> now = image.security().quotas().limits();
        List<MetadataChange> changes = new ArrayList<>();
        before.limits().keySet().stream()
                .filter(entity -> !now.containsKey(entity))
                .forEach(entity -> changes.add(new QuotaChanged(entity, Map.of())));
        now.forEach((entity, limits) -> {
            if (!limits.equals(before.limits().get(entity))) {
                changes.add(new QuotaChanged(entity, limits));
            }
        });
        return changes;
    }

    /** Returns the changes to ACLs relative to those imported from Kafka. */
    private List<MetadataChange> aclsSince(Map<ResourcePattern, List<AclEntry>> before) {
        Map<ResourcePattern, List<AclEntry>> now = image.security().acls().byPattern();
        List<MetadataChange> changes = new ArrayList<>();
        before.keySet().stream()
                .filter(pattern -> !now.containsKey(pattern))
                .forEach(pattern -> changes.add(new AclsChanged(pattern, List.of())));
        now.forEach((pattern, rules) -> {
            if (!rules.equals(before.get(pattern))) {
                changes.add(new AclsChanged(pattern, rules));
            }
        });
        return changes;
    }
}
