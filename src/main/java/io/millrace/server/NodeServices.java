package io.millrace.server;

import ch.qos.logback.classic.LoggerContext;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.DelegationTokenConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.coordinator.transaction.service.TransactionOwners;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.queues.kafka.ShareApis;
import io.millrace.feature.queues.partition.ShareOffsets;
import io.millrace.feature.queues.partition.ShareService;
import io.millrace.feature.schemas.service.SchemaRegistryModule;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.access.AccessApis;
import io.millrace.kafka.api.admin.AdminApis;
import io.millrace.kafka.api.audit.RequestAudit;
import io.millrace.kafka.api.connection.ConnectionApis;
import io.millrace.kafka.api.data.DataApis;
import io.millrace.kafka.api.group.GroupApis;
import io.millrace.kafka.api.streams.StreamsApis;
import io.millrace.kafka.api.telemetry.TelemetryApis;
import io.millrace.kafka.api.token.TokenApis;
import io.millrace.kafka.api.topic.TopicApis;
import io.millrace.kafka.api.transaction.TransactionApis;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.CoordinatorLookup;
import io.millrace.metadata.service.DryRunMetadata;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.service.QuotaService;
import io.millrace.metadata.service.ReadOnlyMetadata;
import io.millrace.metadata.service.TokenService;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.service.UserService;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.logdir.LogDirService;
import io.millrace.partition.logdir.LoggerLevels;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.delegation.TokenSecrets;
import io.millrace.security.quota.QuotaMeters;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services of a broker, shared by the Kafka protocol and HTTP. Immutable.
 *
 * @param doubt supplies an error while this broker's credentials and ACLs may be stale; normally empty
 */
record NodeServices(
        BrokerConfig config,
        ClusterView cluster,
        MetadataCommands metadata,
        Controller decisions,
        TopicService topics,
        ConfigService configs,
        PartitionAdminService partitions,
        DataApis.Services data,
        LogDirService logDirs,
        CoordinatorLookup coordinators,
        GroupService groups,
        ShareService shares,
        ShareOffsets shareOffsets,
        GroupDiagnostics insight,
        MirrorService mirrors,
        DeadLetterServices letters,
        TransactionService transactions,
        ProducerIdService producerIds,
        TransactionOwners transactionOwners,
        SchemaRegistryModule schemas,
        TableServices tables,
        QuotaMeters quotas,
        ClientMetricsStore clients,
        DiskSpaceMonitor disks,
        AuditLog trail,
        Optional<Tiering> tiering,
        Supplier<Optional<OperationError>> doubt) {
    private static final Logger log = LoggerFactory.getLogger(NodeServices.class);

    /** Builds the Kafka API handlers on top of these services. */
    ApiTable apis(HeapBudget heap, Clock clock, RandomGenerator random) {
        ApiTable.Builder apis = ApiTable.builder();
        ConnectionApis.addTo(apis, cluster, config.nodeId());
        TelemetryApis.addTo(apis, cluster, clients, random);
        DataApis.addTo(apis, data, cluster, config, heap, clock, random);
        TopicApis.addTo(apis, cluster, topics, configs);
        LoggerLevels loggers = new LoggerLevels((LoggerContext) LoggerFactory.getILoggerFactory());
        AdminApis.addTo(
                apis,
                cluster,
                configs,
                partitions,
                logDirs,
                loggers,
                new UserService(metadata, cluster),
                new QuotaService(metadata, cluster));
        GroupApis.addTo(apis, coordinators, groups, cluster);
        ShareApis.addTo(apis, groups, shares, shareOffsets, cluster, config.fetchMaxBytes());
        StreamsApis.addTo(apis, groups, topics, this::supportsStreamsGroups);
        TransactionApis.addTo(apis, transactions, producerIds, transactionOwners::recordOwner);
        warnIfNoSuperUser();
        AclAuthorizer access = access();
        AccessApis.addTo(apis, new AccessService(metadata, cluster, access));
        TokenApis.addTo(apis, tokens(clock));
        ApiTable guarded = apis.build().withAuthorizer(access);
        return trail.isEnabled() ? guarded.withObserver(new RequestAudit(trail, cluster, access.isEnabled())) : guarded;
    }

    /**
     * Returns whether all brokers support streams groups. One that does not would revoke the members' tasks on becoming
     * their coordinator.
     */
    private boolean supportsStreamsGroups() {
        return config.cluster().isStandalone() || cluster.featureLevel() >= ChangeKind.STREAMS_GROUPS.number();
    }

    private TokenService tokens(Clock clock) {
        DelegationTokenConfig tokens = config.delegationTokens();
        return new TokenService(metadata, cluster, tokens, TokenSecrets.of(tokens.secretKey()), clock);
    }

    /** Without a super user, no principal could create the first ACL. */
    private void warnIfNoSuperUser() {
        boolean ruled = !cluster.image().security().acls().byPattern().isEmpty();
        if (config.aclsEnabled() && config.superUsers().isEmpty() && !config.allowEveryoneIfNoAcl() && !ruled) {
            log.warn("ACLs are enabled, but no ACLs or super users exist, so all requests will be denied. Only a"
                    + " super user can create the first ACL. Set super.users=User:NAME and restart the broker.");
        }
    }

    /** Returns this broker's access control. */
    AclAuthorizer access() {
        return access(config, cluster);
    }

    static AclAuthorizer access(BrokerConfig config, ClusterView cluster) {
        Optional<AccessPolicy> policy = config.aclsEnabled()
                ? Optional.of(new AccessPolicy(Set.copyOf(config.superUsers()), config.allowEveryoneIfNoAcl()))
                : Optional.empty();
        return new AclAuthorizer(policy, () -> cluster.image().security().acls());
    }

    /** Returns a view of these services that rejects all mutations. */
    NodeServices readOnly() {
        return withMetadata(new ReadOnlyMetadata(metadata))
                .with(
                        new DataApis.Services(
                                ReadOnlyServices.produce(),
                                data.fetch(),
                                ReadOnlyServices.offsets(data.offsets()),
                                data.producers(),
                                ReadOnlyServices.markers()),
                        ReadOnlyServices.logDirs(logDirs),
                        ReadOnlyServices.groups(groups),
                        ReadOnlyServices.transactions(transactions));
    }

    /** Returns a dry-run view of these services, in which metadata commands are evaluated but not committed. */
    NodeServices dryRun() {
        return withMetadata(new DryRunMetadata(metadata));
    }

    private NodeServices withMetadata(MetadataCommands other) {
        return new NodeServices(
                config,
                cluster,
                other,
                decisions,
                new TopicService(other, decisions),
                new ConfigService(other, decisions, cluster, config),
                new PartitionAdminService(other, decisions),
                data,
                logDirs,
                coordinators,
                groups,
                shares,
                shareOffsets,
                insight,
                mirrors,
                letters,
                transactions,
                producerIds,
                transactionOwners,
                schemas,
                tables,
                quotas,
                clients,
                disks,
                trail,
                tiering,
                doubt);
    }

    private NodeServices with(
            DataApis.Services otherData,
            LogDirService otherDirs,
            GroupService otherGroups,
            TransactionService otherTransactions) {
        return new NodeServices(
                config,
                cluster,
                metadata,
                decisions,
                topics,
                configs,
                partitions,
                otherData,
                otherDirs,
                coordinators,
                otherGroups,
                shares,
                shareOffsets,
                insight,
                mirrors,
                letters,
                otherTransactions,
                producerIds,
                transactionOwners,
                schemas,
                tables,
                quotas,
                clients,
                disks,
                trail,
                tiering,
                doubt);
    }
}
