package io.millrace.feature.mirror;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.coordinator.group.service.ShareStartOffsets;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.MirrorAdmission;
import io.millrace.feature.mirror.controller.MirrorDecisions;
import io.millrace.feature.mirror.http.MirrorResource;
import io.millrace.feature.mirror.runtime.MirrorHealthChecks;
import io.millrace.feature.mirror.runtime.MirrorMetrics;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.OpenLinks;
import io.millrace.feature.mirror.source.KafkaSources;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.security.plugin.SaslPlugins;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the mirroring of topics from other clusters on a broker. Confined to the startup thread. */
final class MirrorWiring implements BrokerFeature {
    private static final Logger log = LoggerFactory.getLogger(MirrorWiring.class);

    /** Shorter than the CLI's request timeout. */
    private static final long SLOW_REQUEST_TIMEOUT_MS = 25_000;

    /** The limit of partitions with lag metrics, as a multiple of the configured limit for traffic metrics. */
    private static final int METRIC_PARTITIONS_FACTOR = 20;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final OpenLinks openLinks;

    /** Links open before the other features have started. */
    private final Promise<MirrorAdmission> admission = Promise.promise();

    private @Nullable MirrorService service;

    MirrorWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
        // Only the links that need a plugin fail if the plugins are unusable.
        SaslPlugins plugins = SaslPlugins.load(broker.config().saslPluginDirectory(), SaslPlugins.KEY);
        plugins.error().ifPresent(log::error);
        this.openLinks = new OpenLinks(
                broker.vertx(),
                broker.nodeId(),
                context.partitions(),
                new KafkaSources(broker.vertx(), broker.config().mirrorSettingsDirectory(), plugins),
                context.controller(),
                (topicId, batches) -> admission.future().compose(started -> started.admit(topicId, batches)),
                broker.clock());
    }

    @Override
    public List<ImageListener> listeners() {
        return List.of(openLinks);
    }

    @Override
    public void start(BrokerServices services) {
        broker.steps().doneAsync("mirroring", openLinks::stop);
        admission.complete(context.extensions().find(MirrorAdmission.class).orElse(MirrorAdmission.IMMEDIATE));
        service = new MirrorService(
                new MirrorService.Dependencies(
                        broker.vertx(),
                        broker.nodeId(),
                        context.controller(),
                        services.metadata(),
                        new MirrorDecisions(broker.config(), broker.heap()),
                        broker.random(),
                        context.partitions(),
                        services.groups(),
                        context.extensions().find(ShareStartOffsets.class).orElse(ShareStartOffsets.UNSUPPORTED),
                        context.extensions().find(ShareStateCopy.Factory.class),
                        services.logViews(),
                        services.data().markers(),
                        () -> services.internalTopics().ensure(InternalTopics.CONSUMER_OFFSETS),
                        broker.clock()),
                openLinks);
        Runnable stop = service.start();
        broker.steps().done("the mirror link monitor", stop::run);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(
                new MirrorMetrics(service(), broker.config().http().metricsPartitions() * METRIC_PARTITIONS_FACTOR));
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        ClusterView cluster = http.services().cluster();
        ScatterGather slowRequests = new ScatterGather(http.forwarded(), cluster, SLOW_REQUEST_TIMEOUT_MS);
        new MirrorResource(service(), cluster, http.brokers(), slowRequests, http.readOnlyError()).addTo(routes);
    }

    @Override
    public List<AlertSource> alerts() {
        MirrorHealthChecks checks = new MirrorHealthChecks(
                service()::links, context.currentConfig().get().alerts().afterMs());
        return List.of(() -> checks.activeFindings().stream()
                .map(found -> LocalAlert.warning(found.kind(), found.message(), "link", found.link()))
                .toList());
    }

    private MirrorService service() {
        return Objects.requireNonNull(service, "mirroring has not started yet");
    }
}
