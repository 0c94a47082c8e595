package io.millrace.server;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Clock;
import io.millrace.common.Extensions;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.StartupSteps;
import io.millrace.http.HealthCheck;
import io.millrace.http.HttpMemory;
import io.millrace.http.PollDeadline;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.BrowserCaResource;
import io.millrace.http.admin.ClusterStream;
import io.millrace.http.admin.MetricsResource;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.app.AppProduceResource;
import io.millrace.http.app.BatchValidation;
import io.millrace.http.cluster.ForwardedRequests;
import io.millrace.http.cluster.LeaderFollowingAppends;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.http.cluster.RoutedProducers;
import io.millrace.http.cluster.RoutedReads;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.console.ConsoleRoutes;
import io.millrace.http.consumers.ConsumerResource;
import io.millrace.http.consumers.HttpConsumerType;
import io.millrace.http.consumers.OffsetConsumerType;
import io.millrace.http.consumers.SnapshotCalls;
import io.millrace.http.consumers.StreamConsumers;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.deleted.DeletedTopicDescriptions;
import io.millrace.http.deleted.DeletedTopicResource;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.http.diagnostics.DiagnosticsResource;
import io.millrace.http.json.ApiJson;
import io.millrace.http.openapi.OpenApi;
import io.millrace.http.proxy.ProduceResource;
import io.millrace.http.proxy.RecordResource;
import io.millrace.http.proxy.TopicResource;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.stream.AppStreamResource;
import io.millrace.http.stream.BulkResource;
import io.millrace.http.stream.JoinedStreams;
import io.millrace.http.stream.StreamCheckpoints;
import io.millrace.http.stream.StreamConnections;
import io.millrace.http.stream.StreamOffsets;
import io.millrace.http.stream.TopicStreamResource;
import io.millrace.http.user.ApiTokenResource;
import io.millrace.http.user.LocalPasswordClients;
import io.millrace.http.user.PasswordResource;
import io.millrace.metadata.service.TopicAutoCreation;
import io.millrace.metadata.service.UserService;
import io.millrace.monitoring.BrokerDiagnostics;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ScheduleValidator;
import io.millrace.partition.service.ThrottledProduceService;
import io.millrace.partition.service.TopicValidators;
import io.millrace.service.RemoteRecordsCheck;
import io.millrace.service.RestoredProducers;
import io.millrace.service.TopicRestoreService;
import io.millrace.service.consume.ConsumeService;
import io.millrace.service.consume.Resets;
import io.millrace.service.hosted.ConsumerHub;
import io.millrace.service.hosted.OffsetConsumer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Builds the HTTP route table of a broker. Used only during broker startup. */
final class RouteWiring {
    private static final long JSON_WARM_UP_DELAY_MS = 2_000;
    private static final long NODE_TIMEOUT_MS = 5_000;

    /** While clients are writing, searches use at most one CPU. */
    private static final int SEARCH_THREADS = 1;

    private final BrokerConfig config;
    private final Clock clock;
    private final StartupSteps steps;
    private final RandomGenerator random;
    private final Executor background;
    private final BackgroundBudget budget;
    private final HttpMemory memory;
    /** The services for read requests. */
    private final BrokerServices services;
    /** The services for mutating requests. They reject every change if the HTTP API is read-only. */
    private final BrokerServices mutatingServices;

    private final BrokerDiagnostics diagnostics;

    private final Extensions extensions;
    private final List<BrokerFeature> features;
    private final List<AlertSource> alerts;

    RouteWiring(
            FeatureContext context,
            HttpMemory memory,
            BrokerServices services,
            BrokerDiagnostics diagnostics,
            List<BrokerFeature> features,
            List<AlertSource> alerts) {
        this.config = context.broker().config();
        this.clock = context.broker().clock();
        this.steps = context.broker().steps();
        this.random = context.broker().random();
        this.background = context.broker().scheduler().executor(1);
        this.budget = context.broker().scheduler().budget();
        this.memory = memory;
        this.diagnostics = diagnostics;
        this.extensions = context.extensions();
        this.features = features;
        this.alerts = alerts;
        this.services = services;
        this.mutatingServices = config.http().readOnly() ? services.readOnly() : services;
    }

    RouteTable table(
            Vertx vertx,
            PeerCalls peers,
            MetricsResource metrics,
            ApiTokenResource tokens,
            BrowserCaResource browserCa,
            LocalPasswordClients passwordClients,
            Supplier<List<HealthCheck>> health,
            BooleanSupplier isServing) {
        vertx.setTimer(JSON_WARM_UP_DELAY_MS, afterStartup -> background.execute(ApiJson::warmUp));
        int nodeId = config.nodeId();
        RoutedAppends appends = new RoutedAppends(
                new ThrottledProduceService(mutatingServices.data().produce(), vertx),
                services.cluster(),
                peers,
                nodeId);
        RoutedReads reads = new RoutedReads(services.data().fetch(), services.cluster(), peers, nodeId, clock);
        RoutedOffsets offsets = new RoutedOffsets(services.data().offsets(), services.cluster(), peers, nodeId);
        RoutedProducers producerStates = new RoutedProducers(
                services.data().producers(),
                services.data().offsets(),
                services.cluster(),
                peers,
                appends.firstAttempts(),
                vertx::timer);
        ForwardedRequests forwarded = new ForwardedRequests(peers, nodeId, services.access());
        RouteTable.Builder routes = RouteTable.builder();
        browserCa.addTo(routes);
        RecordProducer producer = new RecordProducer(
                new LeaderFollowingAppends(appends::append, services.cluster(), vertx::timer),
                services.configs(),
                clock);
        WorkerExecutor scanWorkers = vertx.createSharedWorkerExecutor("millrace-search", SEARCH_THREADS);
        ScatterGather allBrokers = new ScatterGather(forwarded, services.cluster(), NODE_TIMEOUT_MS);
        ConsumeService consume = new ConsumeService(
                services.cluster(),
                mutatingServices.groups(),
                (topic, partitions, query) ->
                        StreamOffsets.findEach(topic, partitions, partition -> offsets.find(partition, query)),
                extensions.find(Resets.class).orElse(Resets.NONE));
        TopicValidators validators = new TopicValidators(
                extensions.find(ProduceValidator.class).orElse(ProduceValidator.UNAVAILABLE),
                extensions.find(ScheduleValidator.class).orElse(ScheduleValidator.UNAVAILABLE));
        HttpContext http = new HttpContext(
                services,
                mutatingServices,
                diagnostics,
                peers,
                forwarded,
                allBrokers,
                new TopicDependents(),
                reads,
                offsets,
                consume,
                new StreamCheckpoints(
                        vertx,
                        clock,
                        services.cluster(),
                        services.internalTopics(),
                        services.internalAppends(),
                        reads,
                        offsets),
                producer,
                producerStates,
                new BatchValidation(services.configs(), validators, clock),
                memory,
                scanWorkers,
                budget);
        features.forEach(feature -> feature.addRoutes(routes, http));
        tokens.addTo(routes);
        RestoredProducers producers = new RestoredProducers(vertx, diagnostics.clients(), services.cluster(), peers);
        producers.serve();
        TopicRestoreService restores = new TopicRestoreService(
                vertx,
                services.cluster(),
                mutatingServices.topics(),
                services.dryRun().topics(),
                services.keptLogs(),
                services.drain(),
                producers,
                extensions.find(RemoteRecordsCheck.class).orElse(RemoteRecordsCheck.UNAVAILABLE));
        new DeletedTopicResource(
                        services.cluster(),
                        mutatingServices.topics(),
                        services.dryRun().topics(),
                        restores,
                        new DeletedTopicDescriptions(services.config(), services.cluster(), services.keptLogs(), clock))
                .addTo(routes);

        PayloadCodec codec = extensions.find(PayloadCodec.class).orElse(PayloadCodec.plain());
        addClientRoutes(routes, http, codec);

        addConsumerRoutes(vertx, routes, http, codec);
        Supplier<ClusterStream.ClusterState> state = new AdminRouteWiring(http, clock, features, extensions, alerts)
                .addTo(vertx, routes, offsets, forwarded, allBrokers, health, isServing);
        UserService users = new UserService(mutatingServices.metadata(), services.cluster());
        new PasswordResource(vertx, users, services.cluster(), allBrokers, clock).addTo(routes, passwordClients);
        metrics.addTo(routes);
        DiagnosticsResource.Sources sources = new DiagnosticsResource.Sources(
                services.cluster(),
                services.configs(),
                metrics::text,
                state,
                health,
                services.disks()::lowBytesByDiskSize,
                BuildVersion.text());
        new DiagnosticsResource(vertx, sources, forwarded).addTo(routes);
        new ClusterStream(vertx, state, isServing).addTo(routes);
        new ConsoleRoutes(vertx).addTo(routes);
        TimedWait.await(
                "HTTP request forwarding to start",
                Future.all(appends.serve(), reads.serve(), offsets.serve(), producerStates.serve(), forwarded.serve()));
        features.forEach(BrokerFeature::beforeReady);
        return OpenApi.buildWithSpec(vertx, routes, BuildVersion.text());
    }

    private void addClientRoutes(RouteTable.Builder routes, HttpContext http, PayloadCodec codec) {
        RecordProducer producer = http.producer();
        TopicAutoCreation autoCreation =
                new TopicAutoCreation(services.cluster(), mutatingServices.topics(), services.configs());
        new BulkResource(autoCreation, producer, memory, config.http().maxBodyBytes()).addTo(routes);
        new TopicResource(
                        services.cluster(),
                        mutatingServices.topics(),
                        services.configs(),
                        http.offsets(),
                        BuildVersion.text())
                .addTo(routes);
        new ProduceResource(autoCreation, producer, codec, services.cluster(), memory).addTo(routes);
        new AppProduceResource(autoCreation, producer, http.producerStates(), http.validation(), codec, memory)
                .addTo(routes);
    }

    private void addConsumerRoutes(Vertx vertx, RouteTable.Builder routes, HttpContext http, PayloadCodec codec) {
        RoutedReads reads = http.reads();
        RoutedOffsets offsets = http.offsets();
        ForwardedRequests forwarded = http.forwarded();
        new RecordResource(http.consume(), reads, offsets, codec, memory).addTo(routes);
        List<HttpConsumerType> types = new ArrayList<>(extensions.all(HttpConsumerType.class));
        types.add(
                0,
                new OffsetConsumerType(
                        new OffsetConsumer.Dependencies(services.cluster(), mutatingServices.groups(), offsets::find),
                        reads,
                        codec,
                        memory));
        SnapshotCalls snapshots = new SnapshotCalls(http.brokers());
        ConsumerHub hub = new ConsumerHub(
                vertx,
                clock,
                random,
                snapshots,
                memory.clientStateHeap(),
                types,
                config.http().maxConsumers(),
                config.http().consumerTimeoutMs());
        snapshots.serve(hub);
        hub.start();
        new ConsumerResource(
                        hub,
                        forwarded,
                        services.coordinators(),
                        types,
                        timeoutMs -> new PollDeadline(vertx, clock, timeoutMs))
                .addTo(routes);
        JoinedStreams joined = new JoinedStreams();
        steps.doneAsync("the group members of streams", joined::leaveAll);
        StreamConnections streams = new StreamConnections(
                vertx,
                clock,
                http.consume(),
                reads,
                offsets,
                new StreamConsumers(hub, services.coordinators(), forwarded),
                joined,
                http.checkpoints(),
                memory);
        StreamOffsets groupOffsets = new StreamOffsets(streams, services.coordinators(), forwarded);
        new TopicStreamResource(streams, codec).addTo(routes);
        new AppStreamResource(streams, groupOffsets, codec).addTo(routes);
    }
}
