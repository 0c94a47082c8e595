package io.millrace.node;

import io.millrace.cluster.EffectiveConfigs;
import io.millrace.cluster.controller.Controller;
import io.millrace.cluster.controller.ControllerTasks;
import io.millrace.cluster.runtime.ClusterDuties;
import io.millrace.cluster.runtime.ControllerVerticle;
import io.millrace.cluster.runtime.ImageListener;
import io.millrace.cluster.runtime.MetadataLimits;
import io.millrace.common.memory.HeapUse;
import io.millrace.config.BrokerConfig;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * The metadata as this node follows and changes it. Its controller begins last of those that are told of images. Confined to the
 * thread that starts the node, but for {@link #config}.
 */
final class NodeMetadata {
    private final NodeBasis node;
    private final ControllerVerticle controller;
    private final Controller decisions;

    NodeMetadata(NodeBasis node) {
        this.node = node;
        this.controller = controller(node);
        controller.enforce(new MetadataLimits(node.heap().account(HeapUse.METADATA)));
        this.decisions = new Controller(node.config(), node.random(), node.heap());
    }

    private static ControllerVerticle controller(NodeBasis node) {
        Foundation base = node.foundation();
        return base.cluster()
                .map(part -> new ControllerVerticle(
                        node.nodeId(),
                        base.store(),
                        new ClusterDuties(node.config(), part.membership(), new ControllerTasks(), node.clock())))
                .orElseGet(() -> new ControllerVerticle(base.store(), List.of()));
    }

    /** Adds somebody to be told of every image, behind those added before; only until the start. */
    void tell(ImageListener listener) {
        controller.tell(listener);
    }

    /** Deploys the controller, when all that follow its images are known to it; partitions are open when this returns. */
    void start() {
        Vertx vertx = node.vertx();
        DeploymentOptions worker = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("millrace-controller")
                .setWorkerPoolSize(1);
        String id = vertx.deployVerticle(controller, worker).await();
        node.steps().done("the controller", () -> {
            controller.refuseCommands();
            vertx.undeploy(id).await();
        });
    }

    /** In its roles: it shows the cluster, and takes commands about it. */
    ControllerVerticle controller() {
        return controller;
    }

    Controller decisions() {
        return decisions;
    }

    /** The settings of this node that are in force now. Any thread. */
    BrokerConfig config() {
        return EffectiveConfigs.ofBroker(node.config(), controller.image());
    }
}
