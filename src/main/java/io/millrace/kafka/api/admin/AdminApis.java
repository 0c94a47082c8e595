package io.millrace.kafka.api.admin;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_CONFIGS;

import io.millrace.common.logging.LoggerLevels;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.PartitionAdminService;
import io.millrace.metadata.service.QuotaService;
import io.millrace.metadata.service.UserService;
import io.millrace.partition.logdir.LogDirService;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs for configs, log directories and the cluster. */
public final class AdminApis {
    private AdminApis() {}

    public static void addTo(
            ApiTable.Builder apis,
            ClusterView cluster,
            MetadataCommands metadata,
            ConfigService configs,
            PartitionAdminService partitions,
            LogDirService logDirs,
            LoggerLevels loggers,
            UserService users,
            QuotaService quotas) {
        ConfigAlterations alterations = new ConfigAlterations(configs, loggers);
        apis.add(
                        ApiKeys.DESCRIBE_CONFIGS,
                        1,
                        4,
                        RequiredPermission.none(),
                        new DescribeConfigsHandler(configs, loggers))
                .add(ApiKeys.ALTER_CONFIGS, 0, 2, RequiredPermission.none(), new AlterConfigsHandler(alterations))
                .add(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        0,
                        1,
                        RequiredPermission.none(),
                        new IncrementalAlterConfigsHandler(alterations))
                .add(
                        ApiKeys.LIST_CONFIG_RESOURCES,
                        0,
                        1,
                        RequiredPermission.onCluster(DESCRIBE_CONFIGS),
                        new ListConfigResourcesHandler(cluster))
                .add(
                        ApiKeys.DESCRIBE_LOG_DIRS,
                        1,
                        5,
                        RequiredPermission.onCluster(DESCRIBE),
                        new DescribeLogDirsHandler(logDirs))
                .add(
                        ApiKeys.ALTER_REPLICA_LOG_DIRS,
                        1,
                        2,
                        RequiredPermission.onCluster(ALTER),
                        new AlterReplicaLogDirsHandler(logDirs))
                .add(ApiKeys.DESCRIBE_CLUSTER, 0, 2, RequiredPermission.none(), new DescribeClusterHandler(cluster))
                .add(
                        ApiKeys.ELECT_LEADERS,
                        0,
                        2,
                        RequiredPermission.onCluster(ALTER),
                        new ElectLeadersHandler(partitions))
                .add(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        0,
                        0,
                        RequiredPermission.onCluster(DESCRIBE),
                        new ListPartitionReassignmentsHandler(cluster))
                .add(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        0,
                        1,
                        RequiredPermission.onCluster(ALTER),
                        new AlterPartitionReassignmentsHandler(partitions))
                .add(
                        ApiKeys.DESCRIBE_QUORUM,
                        0,
                        2,
                        RequiredPermission.onCluster(DESCRIBE),
                        new DescribeQuorumHandler(cluster))
                .add(
                        ApiKeys.UNREGISTER_BROKER,
                        0,
                        0,
                        RequiredPermission.onCluster(ALTER),
                        new UnregisterBrokerHandler(partitions))
                .add(
                        ApiKeys.UPDATE_FEATURES,
                        0,
                        2,
                        RequiredPermission.onCluster(ALTER),
                        new UpdateFeaturesHandler(metadata))
                .add(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        0,
                        1,
                        RequiredPermission.onCluster(DESCRIBE_CONFIGS),
                        new DescribeClientQuotasHandler(quotas))
                .add(
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        0,
                        1,
                        RequiredPermission.onCluster(ALTER_CONFIGS),
                        new AlterClientQuotasHandler(quotas))
                .add(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        0,
                        0,
                        RequiredPermission.none(),
                        new DescribeUserScramCredentialsHandler(users))
                .add(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        0,
                        0,
                        RequiredPermission.onCluster(ALTER),
                        new AlterUserScramCredentialsHandler(users));
    }
}
