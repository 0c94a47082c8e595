package io.millrace.metadata;

import io.millrace.common.Invariants;
import io.millrace.common.Secret;
import io.millrace.common.TopicId;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.delegation.ApiToken;
import io.millrace.security.delegation.DelegationToken;
import io.millrace.security.login.OldPassword;
import io.millrace.security.login.RevokedSessions;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One change to the cluster metadata. Changes are written to the metadata log and replayed to build images. A change
 * carries the resulting value rather than a delta, so applying it is idempotent. Immutable.
 */
public sealed interface MetadataChange {
    /** Returns the feature level that a broker must support to receive this change. */
    default ChangeKind kind() {
        return ChangeKind.FIRST;
    }

    /** Sets the cluster ID. The first change in every metadata log. */
    record ClusterIdSet(String clusterId) implements MetadataChange {}

    /** Creates a topic, or replaces its registration. */
    record TopicCreated(TopicRegistration topic) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return topic.partitions().stream()
                    .map(PartitionRegistration::kind)
                    .max(Comparator.naturalOrder())
                    .orElse(ChangeKind.FIRST);
        }
    }

    /** Adds partitions after a topic's existing ones. */
    record PartitionsAdded(TopicId topicId, List<PartitionRegistration> partitions) implements MetadataChange {
        public PartitionsAdded {
            partitions = List.copyOf(partitions);
        }
    }

    /** Sets the leader, epochs, replicas and ISR of a partition. */
    record PartitionChanged(TopicId topicId, PartitionRegistration partition) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return partition.kind();
        }
    }

    /**
     * Deletes a topic. Its ID is retained until no log directory holds the topic.
     *
     * @param holders the brokers that may still have logs of it
     */
    record TopicDeleted(TopicId topicId, List<Integer> holders) implements MetadataChange {
        public TopicDeleted {
            holders = List.copyOf(holders);
        }
    }

    /** A broker has removed its replicas of a deleted topic. */
    record DeletedTopicCleared(TopicId topicId, int nodeId) implements MetadataChange {}

    /** No log directory holds the deleted topic any longer. */
    record DeletedTopicForgotten(TopicId topicId) implements MetadataChange {}

    /**
     * A deleted topic can no longer be restored.
     *
     * @param version the metadata version on which this was decided
     * @param requested whether a user asked to erase it at once
     * @param name present if the request also covers the earlier topics with this name
     */
    record TopicPurged(TopicId topicId, long version, boolean requested, Optional<String> name)
            implements MetadataChange {
        public TopicPurged(TopicId topicId, long version, boolean requested) {
            this(topicId, version, requested, Optional.empty());
        }

        @Override
        public ChangeKind kind() {
            return name.isPresent() ? ChangeKind.PURGED_NAME : ChangeKind.PURGED_TOPIC;
        }
    }

    /** Replaces the {@link RestoreState} of a topic. */
    record RestoreStateChanged(TopicId topicId, RestoreState state) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.RESTORE_STATE;
        }
    }

    /** Adds to the {@link SkippedMarkers} of a topic. */
    record MarkersSkipped(TopicId topicId, List<SkippedMarkers.Marker> markers) implements MetadataChange {
        public MarkersSkipped {
            markers = List.copyOf(markers);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.SKIPPED_MARKERS;
        }
    }

    /** Replaces a topic's config overrides. */
    record TopicConfigChanged(TopicId topicId, Map<String, String> overrides) implements MetadataChange {
        public TopicConfigChanged {
            overrides = Map.copyOf(overrides);
        }
    }

    /** Replaces the dynamic configs of a broker, or the cluster-wide defaults. */
    record BrokerConfigChanged(int nodeId, Map<String, String> overrides) implements MetadataChange {
        public BrokerConfigChanged {
            if (nodeId == ClusterImage.REVOKED_SESSIONS) {
                throw new IllegalArgumentException("Broker ID " + nodeId + " is reserved for revoked sessions");
            }
            overrides = Map.copyOf(overrides);
        }

        /** Omits the values, which may include passwords. */
        @Override
        public String toString() {
            return "BrokerConfigChanged[" + nodeId + ", " + overrides.keySet() + "]";
        }
    }

    /** Replaces the dynamic configs of a group, which need not exist. */
    record GroupConfigChanged(String groupId, Map<String, String> overrides) implements MetadataChange {
        public GroupConfigChanged {
            overrides = Map.copyOf(overrides);
        }
    }

    /** Replaces a client metrics subscription. Empty configs delete it. */
    record ClientMetricsChanged(String subscription, Map<String, String> overrides) implements MetadataChange {
        public ClientMetricsChanged {
            overrides = Map.copyOf(overrides);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.CLIENT_METRICS;
        }
    }

    /** Registers a broker, or updates its registration. */
    record BrokerRegistered(BrokerRegistration broker) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            if (broker.demotion().isPresent()) {
                return ChangeKind.BROKER_DEMOTION;
            }
            return broker.voter() ? ChangeKind.FIRST : ChangeKind.QUORUM_OBSERVER;
        }
    }

    /** Removes a broker from the cluster. */
    record BrokerUnregistered(int nodeId) implements MetadataChange {}

    /**
     * Makes a broker the controller, which is responsible for leader elections and for advancing reassignments.
     *
     * @param controllerEpoch incremented on every controller election
     */
    record ControllerElected(int nodeId, int controllerEpoch) implements MetadataChange {
        public ControllerElected {
            // Epoch 0 means that there was no election, so a snapshot would omit this change.
            Invariants.check(controllerEpoch > 0, "controller epoch %d is not positive", controllerEpoch);
        }
    }

    /** Replaces the ACLs of a resource pattern. The list may be empty. */
    record AclsChanged(ResourcePattern pattern, List<AclEntry> acls) implements MetadataChange {
        public AclsChanged {
            acls = List.copyOf(acls);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.ACL;
        }
    }

    /** Replaces the metadata imported from Kafka that has no dedicated representation. */
    record KafkaImported(ImportedKafkaMetadata imported) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.KAFKA_IMPORT;
        }
    }

    /** Replaces a user's credentials, and ends its old password. An empty list deletes the user. */
    record UserChanged(String user, List<ScramCredential> credentials) implements MetadataChange {
        public UserChanged {
            credentials = List.copyOf(credentials);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.USER;
        }
    }

    /** Keeps a user's old password valid. Follows the {@link UserChanged} that replaced it. */
    record OldPasswordKept(String user, OldPassword password) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.OLD_PASSWORD;
        }
    }

    /** Replaces the set of browser sessions that were revoked before their expiry. */
    record SessionsRevoked(RevokedSessions revoked) implements MetadataChange {}

    /** Replaces the users and groups that have a role. An empty set deletes the role. */
    record RoleChanged(String role, Set<String> members) implements MetadataChange {
        public RoleChanged {
            members = Set.copyOf(members);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.ROLE;
        }
    }

    /** Replaces the quotas of an entity. The map may be empty. */
    record QuotaChanged(QuotaEntity entity, Map<QuotaKind, Double> limits) implements MetadataChange {
        public QuotaChanged {
            limits = Map.copyOf(limits);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.QUOTA;
        }
    }

    /** Creates or updates a delegation token, or deletes it if {@code token} is empty. */
    record TokenChanged(String id, Optional<DelegationToken> token) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return token.flatMap(DelegationToken::groups).isPresent()
                    ? ChangeKind.TOKEN_GROUPS
                    : ChangeKind.DELEGATION_TOKEN;
        }
    }

    /** Creates an API token, or deletes it if {@code token} is empty. */
    record ApiTokenChanged(String id, Optional<ApiToken> token) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.API_TOKEN;
        }
    }

    /** Sets the secret that the brokers share. */
    record SharedSecretSet(Secret secret) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.SHARED_SECRET;
        }
    }

    /** Creates or updates a mirror link to another cluster. */
    record MirrorLinked(MirrorLink link) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return link.options().equals(MirrorOptions.DEFAULT)
                    ? ChangeKind.MIRROR_LINK
                    : ChangeKind.MIRROR_LINK_OPTIONS;
        }
    }

    /** Deletes a mirror link. Its topics become regular local topics. */
    record MirrorUnlinked(String name) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.MIRROR_LINK_END;
        }
    }

    /** Sets the mirroring state of a topic. */
    record MirrorTopicChanged(TopicId topicId, MirrorTopic mirror) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return mirror.sourceConfigs().isPresent() ? ChangeKind.MIRROR_SOURCE_CONFIGS : ChangeKind.MIRROR_TOPIC;
        }
    }

    /** Sets what a partition has in remote storage; {@code range} is empty if it has nothing. */
    record TierChanged(TopicId topicId, int partition, Optional<RemoteLogRange> range) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.TIER;
        }
    }

    /** Marks a deleted topic as restorable; {@code softDeleted} is empty once it has been restored or no longer can be. */
    record TopicSoftDeleted(TopicId topicId, Optional<SoftDeletedTopic> softDeleted) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return softDeleted.map(SoftDeletedTopic::kind).orElse(ChangeKind.SOFT_DELETED_TOPIC);
        }
    }

    /** The balancer has started a move, or the move has ended. */
    record MoveChanged(MoveRegistration move) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.BALANCER_MOVE;
        }
    }

    /** Creates or updates a view, or deletes it if {@code view} is empty. Deleting a topic also deletes its views. */
    record ViewChanged(TopicId viewId, Optional<ViewRegistration> view) implements MetadataChange {
        public ViewChanged(ViewRegistration view) {
            this(view.id(), Optional.of(view));
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.VIEW;
        }
    }

    /** Has no effect. Versions up to 1.0.0-rc1 write it, so it is in stored logs. */
    record QuorumElectionsEnabled() implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.QUORUM_ELECTIONS;
        }
    }

    /** All producer IDs below {@code nextProducerId} have been allocated. */
    record ProducerIdsAllocated(long nextProducerId) implements MetadataChange {}

    /** A context of the schema registry has used IDs up to {@code highestId}. This outlives the registry's topic. */
    record SchemaIdsAssigned(String context, int highestId) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.SCHEMA_IDS;
        }
    }

    /** Raises the feature level. A broker that does not support the new level cannot be part of the cluster. */
    record FeatureLevelRaised(int level) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.LEVEL;
        }
    }
}
