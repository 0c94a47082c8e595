package io.millrace.cluster;

import io.millrace.common.Secret;
import io.millrace.common.TopicId;
import io.millrace.quota.QuotaEntity;
import io.millrace.quota.QuotaKind;
import io.millrace.security.access.AccessRule;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.delegation.DelegationToken;
import io.millrace.security.login.EndedSessions;
import io.millrace.security.login.ScramCredential;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One decided change of the cluster's metadata: what is written to journals and what images are made of. A change says
 * what is now, not how it came, so that applying it twice does no harm. Immutable.
 */
public sealed interface MetadataChange {
    /** What a node must follow to be told of this. */
    default ChangeKind kind() {
        return ChangeKind.FIRST;
    }

    /** The cluster's identity, the first change of every journal. */
    record ClusterNamed(String clusterId) implements MetadataChange {}

    /** A topic exists from now on, or is as this says. */
    record TopicCreated(TopicRegistration topic) implements MetadataChange {}

    /** A topic has these partitions behind those it had. */
    record PartitionsAdded(TopicId topicId, List<PartitionRegistration> partitions) implements MetadataChange {
        public PartitionsAdded {
            partitions = List.copyOf(partitions);
        }
    }

    /** Leader, epochs, replicas or in-sync set of one partition are now these. */
    record PartitionChanged(TopicId topicId, PartitionRegistration partition) implements MetadataChange {}

    /**
     * A topic is gone; its id is remembered until no log directory holds it any more.
     *
     * @param holders nodes that had replicas of it
     */
    record TopicDeleted(TopicId topicId, List<Integer> holders) implements MetadataChange {
        public TopicDeleted {
            holders = List.copyOf(holders);
        }
    }

    /** A node holds a deleted topic no more. */
    record DeletedTopicCleared(TopicId topicId, int nodeId) implements MetadataChange {}

    /** No log directory holds a deleted topic any more. */
    record DeletedTopicForgotten(TopicId topicId) implements MetadataChange {}

    /** The topic's own configs are now these. */
    record TopicConfigChanged(TopicId topicId, Map<String, String> overrides) implements MetadataChange {
        public TopicConfigChanged {
            overrides = Map.copyOf(overrides);
        }
    }

    /** Configs set at run time for a node, or for all of them, are now these. */
    record BrokerConfigChanged(int nodeId, Map<String, String> overrides) implements MetadataChange {
        public BrokerConfigChanged {
            overrides = Map.copyOf(overrides);
        }

        /** Without the values: there may be passwords among them. */
        @Override
        public String toString() {
            return "BrokerConfigChanged[" + nodeId + ", " + overrides.keySet() + "]";
        }
    }

    /** Configs set at run time for a group, which need not exist, are now these. */
    record GroupConfigChanged(String groupId, Map<String, String> overrides) implements MetadataChange {
        public GroupConfigChanged {
            overrides = Map.copyOf(overrides);
        }
    }

    /** A subscription to figures of clients is now this; without any configs there is none. */
    record ClientMetricsChanged(String subscription, Map<String, String> overrides) implements MetadataChange {
        public ClientMetricsChanged {
            overrides = Map.copyOf(overrides);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.CLIENT_METRICS;
        }
    }

    /** A node is part of the cluster, and this is what is known of it. */
    record BrokerRegistered(BrokerRegistration broker) implements MetadataChange {}

    /** A node is no part of the cluster any more. */
    record BrokerUnregistered(int nodeId) implements MetadataChange {}

    /**
     * A node decides from now on what nobody asked for: elections, progress of reassignments.
     *
     * @param controllerEpoch raised with every controller
     */
    record ControllerElected(int nodeId, int controllerEpoch) implements MetadataChange {}

    /** These are the rules about who may do what with the resources of a pattern; there may be none. */
    record AccessRuled(ResourcePattern pattern, List<AccessRule> rules) implements MetadataChange {
        public AccessRuled {
            rules = List.copyOf(rules);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.ACCESS_RULE;
        }
    }

    /** What was taken over from a Kafka and has no place of its own is now this. */
    record KafkaTakenOver(KafkaLegacy legacy) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.KAFKA_TAKEN_OVER;
        }
    }

    /** A user has these credentials now; without any, there is no such user. */
    record UserChanged(String user, List<ScramCredential> credentials) implements MetadataChange {
        public UserChanged {
            credentials = List.copyOf(credentials);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.USER;
        }
    }

    /** These logins of browsers are over before their time, and no others. */
    record SessionsEnded(EndedSessions ended) implements MetadataChange {}

    /** These users and groups have a role now; without any, there is no such role. */
    record RoleChanged(String role, Set<String> members) implements MetadataChange {
        public RoleChanged {
            members = Set.copyOf(members);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.ROLE;
        }
    }

    /** These are the quotas of an entity now; there may be none. */
    record QuotaChanged(QuotaEntity entity, Map<QuotaKind, Double> limits) implements MetadataChange {
        public QuotaChanged {
            limits = Map.copyOf(limits);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.QUOTA;
        }
    }

    /** A delegation token is now this; empty for one that is gone. */
    record TokenChanged(String id, Optional<DelegationToken> token) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.DELEGATION_TOKEN;
        }
    }

    /** The nodes share a secret from now on. */
    record SecretShared(Secret secret) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.SHARED_SECRET;
        }
    }

    /** Topics of another cluster are mirrored here from now on, or the link to it is now this. */
    record MirrorLinked(MirrorLink link) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return link.options().equals(MirrorOptions.DEFAULT)
                    ? ChangeKind.MIRROR_LINK
                    : ChangeKind.MIRROR_LINK_OPTIONS;
        }
    }

    /** There is no such link any more; what came by it is this cluster's own. */
    record MirrorUnlinked(String name) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.MIRROR_LINK_END;
        }
    }

    /** A topic of another cluster is this here now. */
    record MirrorTopicChanged(TopicId topicId, MirrorTopic as) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.MIRROR_TOPIC;
        }
    }

    /** This is in the object store of a partition now; empty where nothing is. */
    record TierChanged(TopicId topicId, int partition, Optional<TierMark> mark) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.TIER;
        }
    }

    /** A deleted topic can come back as this; empty once it cannot, or has. */
    record TopicShelved(TopicId topicId, Optional<ShelvedTopic> as) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.SHELVED_TOPIC;
        }
    }

    /** From here on the journals elect who orders the commits. */
    record JournalsElect() implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.JOURNALS_ELECT;
        }
    }

    /** Producer ids below this one have been given away. */
    record ProducerIdsClaimed(long nextProducerId) implements MetadataChange {}

    /** Every node of the cluster follows changes up to this kind from now on; one that does not has no place in it. */
    record LevelRaised(int level) implements MetadataChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.LEVEL;
        }
    }
}
