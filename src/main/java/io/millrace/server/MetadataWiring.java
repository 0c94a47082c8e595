package io.millrace.server;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapUse;
import io.millrace.common.metrics.LatencyHistogram;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerResources;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.ControllerTasks;
import io.millrace.metadata.runtime.ControllerBackgroundTasks;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.runtime.MetadataLimits;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.monitoring.TimedClusterStore;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * This broker's access to the cluster metadata, for reading and updating. Its controller starts after all other image
 * listeners. Confined to the startup thread, except for {@link #config}.
 */
final class MetadataWiring {
    private final BrokerContext broker;
    private final ControllerVerticle controller;
    private final Controller decisions;

    MetadataWiring(BrokerContext broker, LatencyHistogram.Factory histograms) {
        this.broker = broker;
        this.controller = controller(broker, histograms);
        controller.enforce(new MetadataLimits(broker.heap().account(HeapUse.METADATA)));
        this.decisions = new Controller(broker.config(), broker.random(), broker.heap());
    }

    private static ControllerVerticle controller(BrokerContext broker, LatencyHistogram.Factory histograms) {
        BrokerResources resources = broker.resources();
        ClusterStore store = new TimedClusterStore(resources.store(), broker.clock(), histograms);
        return resources
                .cluster()
                .map(part -> new ControllerVerticle(
                        broker.nodeId(),
                        store,
                        new ControllerBackgroundTasks(
                                broker.config(),
                                part.membership(),
                                new ControllerTasks(broker.config()),
                                broker.clock())))
                .orElseGet(() -> new ControllerVerticle(store, List.of()));
    }

    /** Adds an image listener, which is notified after those added earlier. Must be called before {@link #start}. */
    void subscribe(ImageListener listener) {
        controller.subscribe(listener);
    }

    /** Deploys the controller once all image listeners are registered. Partitions are open when this returns. */
    void start() {
        Vertx vertx = broker.vertx();
        DeploymentOptions worker = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("millrace-controller-" + broker.nodeId())
                .setWorkerPoolSize(1);
        String id = TimedWait.await(
                "the controller to start and open the partitions",
                TimedWait.LONG_TIMEOUT,
                vertx.deployVerticle(controller, worker));
        broker.steps().done("the controller", () -> {
            controller.rejectCommands();
            TimedWait.await("the controller to stop", vertx.undeploy(id));
        });
    }

    /** Returns the controller, which provides the cluster view and accepts metadata commands. */
    ControllerVerticle controller() {
        return controller;
    }

    Controller decisions() {
        return decisions;
    }

    /** Returns the current effective broker config. May be called from any thread. */
    BrokerConfig config() {
        return EffectiveConfigs.ofBroker(broker.config(), controller.image());
    }
}
