package io.millrace.feature;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.OperationError;
import io.millrace.common.config.BrokerConfig;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.coordinator.group.service.LogViews;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.coordinator.transaction.service.ProducerIdService;
import io.millrace.coordinator.transaction.service.TransactionOwners;
import io.millrace.coordinator.transaction.service.TransactionService;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.kafka.api.data.DataApis;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.DryRunMetadata;
import io.millrace.metadata.service.InternalTopicRepair;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.service.ReadOnlyMetadata;
import io.millrace.metadata.service.TopicService;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.metadata.topic.ImageTopicLinks;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.partition.disk.DiskSpaceMonitor;
import io.millrace.partition.disk.TopicSpace;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.partition.logdir.LogDirService;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.service.DeletionDrain;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The core services of a broker, shared by the Kafka protocol, HTTP and the features. Immutable.
 *
 * @param internalAppends writes to the internal topics that have no coordinator
 * @param staleAclError supplies an error while this broker's credentials and ACLs may be stale; normally empty
 */
public record BrokerServices(
        BrokerConfig config,
        ClusterView cluster,
        PeerCalls peers,
        MetadataCommands metadata,
        Controller decisions,
        TopicService topics,
        InternalTopicService internalTopics,
        InternalTopicRepair internalTopicRepair,
        ConfigService configs,
        PartitionAdminService partitions,
        DataApis.Services data,
        LogViews logViews,
        LogDirService logDirs,
        CoordinatorLookup coordinators,
        GroupService groups,
        GroupDiagnostics groupDiagnostics,
        RaisedAlerts groupAlerts,
        TransactionService transactions,
        ProducerIdService producerIds,
        TransactionOwners transactionOwners,
        QuotaMeters quotas,
        ClientMetricsStore clients,
        DiskSpaceMonitor disks,
        TopicSpace topicSpace,
        KeptLogReports keptLogs,
        DeletionDrain drain,
        AuditLog auditLog,
        RoutedAppends internalAppends,
        Supplier<Optional<OperationError>> staleAclError) {

    /** Returns this broker's access control. */
    public AclAuthorizer access() {
        Optional<AccessPolicy> policy = config.aclsEnabled()
                ? Optional.of(new AccessPolicy(Set.copyOf(config.superUsers()), config.allowEveryoneIfNoAcl()))
                : Optional.empty();
        return new AclAuthorizer(
                policy, () -> cluster.image().security().acls(), new ImageTopicLinks(cluster, new DlqSources(config)));
    }

    /** Returns a view of these services that rejects all mutations. */
    public BrokerServices readOnly() {
        DataApis.Services readOnlyData = new DataApis.Services(
                ReadOnlyServices.produce(),
                data.fetch(),
                ReadOnlyServices.offsets(data.offsets()),
                data.producers(),
                ReadOnlyServices.markers(),
                data.lookups());
        return with(
                new ReadOnlyMetadata(metadata),
                readOnlyData,
                ReadOnlyServices.logDirs(logDirs),
                ReadOnlyServices.groups(groups),
                ReadOnlyServices.transactions(transactions));
    }

    /** Returns a dry-run view of these services, in which metadata commands are evaluated but not committed. */
    public BrokerServices dryRun() {
        return with(new DryRunMetadata(metadata), data, logDirs, groups, transactions);
    }

    private BrokerServices with(
            MetadataCommands commands,
            DataApis.Services otherData,
            LogDirService otherLogDirs,
            GroupService otherGroups,
            TransactionService otherTransactions) {
        return new BrokerServices(
                config,
                cluster,
                peers,
                commands,
                decisions,
                topics.with(commands),
                internalTopics,
                internalTopicRepair,
                configs.with(commands),
                new PartitionAdminService(commands, decisions, partitions.dataCheck()),
                otherData,
                logViews,
                otherLogDirs,
                coordinators,
                otherGroups,
                groupDiagnostics,
                groupAlerts,
                otherTransactions,
                producerIds,
                transactionOwners,
                quotas,
                clients,
                disks,
                topicSpace,
                keptLogs,
                drain,
                auditLog,
                internalAppends,
                staleAclError);
    }
}
