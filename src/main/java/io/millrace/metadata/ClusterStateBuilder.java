package io.millrace.metadata;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.MetadataChange.AclsChanged;
import io.millrace.metadata.MetadataChange.ApiTokenChanged;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.BrokerUnregistered;
import io.millrace.metadata.MetadataChange.ClientMetricsChanged;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.ControllerElected;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.FeatureLevelRaised;
import io.millrace.metadata.MetadataChange.GroupConfigChanged;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.MetadataChange.MarkersSkipped;
import io.millrace.metadata.MetadataChange.MirrorLinked;
import io.millrace.metadata.MetadataChange.MirrorTopicChanged;
import io.millrace.metadata.MetadataChange.MirrorUnlinked;
import io.millrace.metadata.MetadataChange.MoveChanged;
import io.millrace.metadata.MetadataChange.OldPasswordKept;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.MetadataChange.QuorumElectionsEnabled;
import io.millrace.metadata.MetadataChange.QuotaChanged;
import io.millrace.metadata.MetadataChange.RoleChanged;
import io.millrace.metadata.MetadataChange.SchemaIdsAssigned;
import io.millrace.metadata.MetadataChange.SessionsRevoked;
import io.millrace.metadata.MetadataChange.SharedSecretSet;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.MetadataChange.TokenChanged;
import io.millrace.metadata.MetadataChange.TopicConfigChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.MetadataChange.TopicPurged;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.MetadataChange.UserChanged;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.imported.ImportedAcls;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.imported.ImportedQuotas;
import io.millrace.metadata.imported.ImportedTokens;
import io.millrace.metadata.imported.ImportedUsers;
import io.millrace.metadata.move.MoveImage;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.Roles;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A mutable builder for the next {@link ClusterState}. Confined to the call that creates it. */
final class ClusterStateBuilder {
    private String clusterId;
    private int controllerId;
    private int controllerEpoch;
    private Map<Integer, BrokerRegistration> brokers;
    private PersistentMap<String, TopicRegistration> byName;
    private PersistentMap<TopicId, TopicRegistration> byId;
    private DynamicConfigs dynamicConfigs;
    private SecurityImage security;
    private MirrorImage mirrors;
    private MoveImage moves;
    private ViewImage views;
    private PersistentMap<PartitionId, RemoteLogRange> remoteLogRanges;
    private DeletionImage deletions;
    private long nextProducerId;
    private ImportedKafkaMetadata imported;
    private int featureLevel;

    private PersistentMap<String, Integer> highestSchemaIds;

    /**
     * Pending partition replacements by topic, applied when the topic is next read. A broker failure can change a
     * thousand partitions of one topic at once, and the topic maps are then updated only once.
     */
    private final Map<TopicId, List<PartitionRegistration>> replaced = new HashMap<>();

    ClusterStateBuilder(ClusterState state) {
        ClusterImage image = state.image();
        clusterId = image.clusterId();
        controllerId = image.controllerId();
        controllerEpoch = state.controllerEpoch();
        brokers = image.brokers();
        byName = PersistentMap.copyOf(image.topicsByName());
        byId = PersistentMap.copyOf(image.topicsById());
        dynamicConfigs = image.dynamicConfigs();
        security = image.security();
        mirrors = image.mirrors();
        moves = image.moves();
        views = image.views();
        remoteLogRanges = PersistentMap.copyOf(image.tiers());
        deletions = image.deletions();
        nextProducerId = state.nextProducerId();
        imported = state.imported();
        featureLevel = state.featureLevel();

        highestSchemaIds = PersistentMap.copyOf(state.highestSchemaIds());
    }

    void apply(MetadataChange change) {
        switch (change) {
            case ClusterIdSet named -> clusterId = named.clusterId();
            case TopicCreated created -> {
                put(created.topic());
                deletions = deletions.withCreated(created.topic().id());
            }
            case PartitionsAdded added ->
                topic(added.topicId()).ifPresent(topic -> put(topic.withPartitions(added.partitions())));
            case PartitionChanged changed -> replace(changed);
            case TopicConfigChanged config ->
                topic(config.topicId()).ifPresent(topic -> put(topic.withOverrides(config.overrides())));
            case TopicDeleted gone -> {
                topic(gone.topicId()).ifPresent(this::remove);
                deletions = deletions.withDeleted(gone.topicId(), Set.copyOf(gone.holders()));
            }
            case DeletedTopicCleared cleared ->
                deletions = deletions.withoutHolder(cleared.topicId(), cleared.nodeId());
            case DeletedTopicForgotten forgotten ->
                deletions = deletions.withHolders(forgotten.topicId(), Optional.empty());
            case TopicPurged purged -> deletions = deletions.withPurged(purged);
            case MetadataChange.RestoreStateChanged restore ->
                deletions = deletions.withState(restore.topicId(), restore.state());
            case MarkersSkipped skipped -> deletions = deletions.withSkipped(skipped);
            case BrokerConfigChanged config ->
                dynamicConfigs = dynamicConfigs.withBroker(config.nodeId(), config.overrides());
            case GroupConfigChanged config ->
                dynamicConfigs = dynamicConfigs.withGroup(config.groupId(), config.overrides());
            case ClientMetricsChanged metrics ->
                dynamicConfigs = dynamicConfigs.withClientMetrics(metrics.subscription(), metrics.overrides());
            case BrokerRegistered registered -> {
                brokers = new HashMap<>(brokers);
                brokers.put(registered.broker().nodeId(), registered.broker());
            }
            case BrokerUnregistered unregistered -> {
                brokers = new HashMap<>(brokers);
                brokers.remove(unregistered.nodeId());
            }
            case ControllerElected elected -> {
                controllerId = elected.nodeId();
                controllerEpoch = elected.controllerEpoch();
            }
            case UserChanged user -> security = security.with(security.users().with(user.user(), user.credentials()));
            case OldPasswordKept kept ->
                security = security.with(security.users().withOldPassword(kept.user(), kept.password()));
            case SessionsRevoked sessions ->
                security = security.with(security.users().withRevokedSessions(sessions.revoked()));
            case QuotaChanged quota -> setQuotas(quota.entity(), quota.limits());
            case ApiTokenChanged token -> security = security.withApiToken(token.id(), token.token());
            case TokenChanged token ->
                security = security.with(security.tokens().with(token.id(), token.token()));
            case SharedSecretSet shared ->
                security = security.with(
                        security.users().withSecret(shared.secret().reveal()));
            case ProducerIdsAllocated claimed -> nextProducerId = Math.max(nextProducerId, claimed.nextProducerId());
            case KafkaImported taken -> {
                imported = taken.imported();
                security = security.with(ImportedUsers.merge(imported, security.users()));
                ImportedAcls.of(imported).forEach(this::setAcls);
                ImportedQuotas.of(imported).limits().forEach(this::setQuotas);
                security = security.with(ImportedTokens.of(imported));
            }
            case AclsChanged ruled -> setAcls(ruled.pattern(), ruled.acls());
            case RoleChanged role -> setRoleMembers(role.role(), role.members());
            case FeatureLevelRaised raised -> featureLevel = Math.max(featureLevel, raised.level());
            case MirrorLinked linked -> {
                mirrors = mirrors.with(linked.link());
                nextProducerId = Math.max(nextProducerId, linked.link().firstProducerId());
            }
            case MirrorUnlinked unlinked -> mirrors = mirrors.without(unlinked.name());
            case MirrorTopicChanged mirror -> mirrors = mirrors.with(mirror.topicId(), mirror.mirror());
            case TierChanged tier -> {
                PartitionId key = new PartitionId(tier.topicId(), tier.partition());
                remoteLogRanges = tier.range()
                        .map(mark -> remoteLogRanges.with(key, mark))
                        .orElseGet(() -> remoteLogRanges.without(key));
            }
            case TopicSoftDeleted soft ->
                deletions = soft.softDeleted().isEmpty() && byId.containsKey(soft.topicId())
                        ? deletions.withRestored(soft.topicId())
                        : deletions.withRestorable(soft.topicId(), soft.softDeleted());
            case SchemaIdsAssigned assigned ->
                highestSchemaIds = highestSchemaIds.with(assigned.context(), assigned.highestId());
            case MoveChanged changed -> moves = moves.with(changed.move());
            case ViewChanged changed ->
                changed.view().ifPresentOrElse(this::put, () -> views = views.without(changed.viewId()));
            case QuorumElectionsEnabled _ -> {}
        }
    }

    private void setQuotas(QuotaEntity entity, Map<QuotaKind, Double> limits) {
        security = security.with(security.quotas().with(entity, limits));
    }

    private void setAcls(ResourcePattern pattern, List<AclEntry> rules) {
        PersistentMap<ResourcePattern, List<AclEntry>> before =
                PersistentMap.copyOf(security.acls().byPattern());
        security = security.with(new AclSet(
                rules.isEmpty() ? before.without(pattern) : before.with(pattern, List.copyOf(rules)),
                security.acls().roles()));
    }

    private void setRoleMembers(String role, Set<String> members) {
        PersistentMap<String, Set<String>> before =
                PersistentMap.copyOf(security.acls().roles().members());
        security = security.with(new AclSet(
                security.acls().byPattern(),
                new Roles(members.isEmpty() ? before.without(role) : before.with(role, members))));
    }

    private void replace(PartitionChanged changed) {
        if (byId.containsKey(changed.topicId())) {
            replaced.computeIfAbsent(changed.topicId(), id -> new ArrayList<>()).add(changed.partition());
        }
    }

    private Optional<TopicRegistration> topic(TopicId id) {
        applyReplacements(id);
        return Optional.ofNullable(byId.get(id));
    }

    private void applyReplacements(TopicId id) {
        TopicRegistration topic = byId.get(id);
        List<PartitionRegistration> changed = replaced.remove(id);
        if (topic != null && changed != null) {
            put(topic.withReplaced(changed));
        }
    }

    private void put(TopicRegistration topic) {
        byName = byName.with(topic.name(), topic);
        byId = byId.with(topic.id(), topic);
        views = views.withTopic(topic);
    }

    private void put(ViewRegistration view) {
        topic(view.topicId()).ifPresent(topic -> views = views.with(view, topic));
    }

    private void remove(TopicRegistration topic) {
        byName = byName.without(topic.name());
        byId = byId.without(topic.id());
        views = views.withoutTopic(topic.id());
    }

    ClusterState build(long version) {
        List.copyOf(replaced.keySet()).forEach(this::applyReplacements);
        ClusterImage image = new ClusterImage(
                clusterId,
                version,
                controllerId,
                Collections.unmodifiableMap(brokers), // The order of Map.copyOf differs between JVMs.
                byName,
                byId,
                dynamicConfigs,
                security,
                mirrors,
                remoteLogRanges,
                moves,
                views,
                deletions,
                featureLevel);
        return new ClusterState(image, controllerEpoch, nextProducerId, imported, featureLevel, highestSchemaIds);
    }
}
