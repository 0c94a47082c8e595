package io.millrace.testkit;

import ch.qos.logback.classic.LoggerContext;
import io.millrace.common.SystemClock;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.logging.LoggerLevels;
import io.millrace.common.memory.HeapBudget;
import io.millrace.coordinator.group.service.OffsetLookups;
import io.millrace.coordinator.runtime.CoordinatorLookup;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.access.AccessApis;
import io.millrace.kafka.api.admin.AdminApis;
import io.millrace.kafka.api.connection.ConnectionApis;
import io.millrace.kafka.api.data.DataApis;
import io.millrace.kafka.api.group.GroupApis;
import io.millrace.kafka.api.telemetry.TelemetryApis;
import io.millrace.kafka.api.token.TokenApis;
import io.millrace.kafka.api.topic.TopicApis;
import io.millrace.kafka.api.transaction.TransactionApis;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.service.InternalTopicService;
import io.millrace.metadata.service.QuotaService;
import io.millrace.metadata.service.TokenService;
import io.millrace.metadata.service.UserService;
import io.millrace.monitoring.clients.ClientMetricsStore;
import io.millrace.partition.logdir.LogDirService.LogDirDescription;
import io.millrace.partition.logdir.LogDirService.ReplicaInfo;
import io.millrace.security.access.AclAuthorizer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The API table of a whole node over fakes that answer at once. */
public final class ComposedApis {
    private ComposedApis() {}

    public static ApiTable of(FakeMetadata metadata, FakeDataServices services) {
        ApiTable.Builder apis = ApiTable.builder();
        ConnectionApis.addTo(apis, metadata, 1);
        TelemetryApis.addTo(apis, metadata, new ClientMetricsStore(SystemClock.INSTANCE), new Random(1));
        DataApis.addTo(
                apis,
                new DataApis.Services(
                        services, services, services, services, services, new OffsetLookups(new ManualClock(0))),
                metadata,
                BrokerConfig.defaults(),
                HeapBudget.ofThisJvm(),
                new ManualClock(1_000),
                new Random(2));
        TopicApis.addTo(apis, metadata, metadata.topics(), metadata.configs(), (topic, clientId, host, advice) -> {});
        AdminApis.addTo(
                apis,
                metadata,
                metadata,
                metadata.configs(),
                metadata.partitions(),
                logDirs(),
                new LoggerLevels(new LoggerContext()),
                new UserService(metadata, metadata),
                new QuotaService(metadata, metadata));
        InternalTopicService internal = new InternalTopicService(metadata, metadata.topics());
        GroupApis.addTo(
                apis,
                new CoordinatorLookup(metadata, internal, Optional::empty, Optional::empty),
                new ScriptedGroups(),
                metadata);
        TransactionApis.addTo(apis, new ScriptedTransactions(), services, (id, owner) -> {});
        AccessApis.addTo(apis, new AccessService(metadata, metadata, AclAuthorizer.DISABLED));
        TokenApis.addTo(
                apis,
                new TokenService(
                        metadata,
                        metadata,
                        BrokerConfig.defaults().delegationTokens(),
                        Optional.empty(),
                        SystemClock.INSTANCE));
        return apis.build();
    }

    private static FakeLogDirs logDirs() {
        LogDirDescription one = new LogDirDescription(
                Path.of("/one"),
                100,
                50,
                Optional.empty(),
                List.of(new ReplicaInfo(new TopicPartition("t", 0), 10, 1, 0, false)));
        return new FakeLogDirs(one);
    }
}
