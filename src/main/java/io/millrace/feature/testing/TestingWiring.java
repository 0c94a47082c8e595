package io.millrace.feature.testing;

import io.millrace.common.Extensions;
import io.millrace.feature.AcquisitionLocks;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.DeclaredResources;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.testing.await.GroupConditions;
import io.millrace.feature.testing.common.BrokerCalls;
import io.millrace.feature.testing.common.Poller;
import io.millrace.feature.testing.fault.ClusterFaults;
import io.millrace.feature.testing.fault.FaultAlerts;
import io.millrace.feature.testing.fault.FaultTable;
import io.millrace.feature.testing.fault.ImmediateFaults;
import io.millrace.feature.testing.http.AddressResource;
import io.millrace.feature.testing.http.FaultResource;
import io.millrace.feature.testing.http.HttpFaults;
import io.millrace.feature.testing.http.ResetResource;
import io.millrace.feature.testing.http.WaitResource;
import io.millrace.feature.testing.kafka.TestingInterceptor;
import io.millrace.feature.testing.reset.BrokerReset;
import io.millrace.feature.testing.reset.DisposableMarker;
import io.millrace.feature.testing.reset.ResetGate;
import io.millrace.feature.testing.service.ClusterReset;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.kafka.api.ApiTable;
import io.millrace.metadata.ClusterImage;
import io.millrace.service.consume.Resets;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Wires the testing API of a test broker. Used only during broker startup. */
final class TestingWiring implements BrokerFeature {
    private final FeatureContext context;
    private final BrokerContext broker;
    private final ClusterImage imageAtStartup;
    private final DisposableMarker marker;
    private final FaultTable faults;
    private @Nullable ResetGate gate;

    TestingWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
        this.imageAtStartup = broker.resources().store().state().image();
        this.marker = new DisposableMarker(broker.config());
        this.faults = new FaultTable(broker.clock());
    }

    @Override
    public void prepareReads() throws IOException {
        marker.createIfEmpty(imageAtStartup);
    }

    @Override
    public void start(BrokerServices services) {
        gate = new ResetGate(broker.clock(), services.data().lookups());
        context.extensions().provide(Resets.class, gate);
    }

    @Override
    public void addApis(ApiTable.Builder apis) {
        apis.intercept(
                new TestingInterceptor(broker.vertx(), context.controller(), faults, Objects.requireNonNull(gate)));
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        Extensions extensions = context.extensions();
        BrokerCalls calls = new BrokerCalls(http.forwarded(), http.services().cluster());
        Poller poller = new Poller(broker.vertx(), broker.clock());
        BrokerReset local = new BrokerReset(http.services(), poller, Objects.requireNonNull(gate), faults);
        new ResetResource(new ClusterReset(
                        broker.vertx(),
                        http.services(),
                        calls,
                        local,
                        () -> broker.vertx().executeBlocking(marker::require),
                        extensions.find(SubjectRegistry.class),
                        extensions.find(DeclaredResources.class)))
                .addTo(routes);
        new WaitResource(
                        http,
                        poller,
                        new GroupConditions(http.services(), calls),
                        extensions.find(PayloadCodec.class).orElse(PayloadCodec.plain()))
                .addTo(routes);
        ImmediateFaults immediate =
                new ImmediateFaults(http.services(), calls, extensions.find(AcquisitionLocks.class));
        new FaultResource(new ClusterFaults(calls, faults, immediate, broker.random())).addTo(routes);
        routes.intercept(new HttpFaults(faults, gate));
        new AddressResource(http.mutatingServices().metadata(), broker.nodeId()).addTo(routes);
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(new FaultAlerts(faults));
    }
}
