package io.millrace.server.member;

import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a broker's activation and controlled shutdown. The broker reports that it is ready and waits for the
 * controller to activate it. Before it stops, it hands off its leaderships. The waits block the thread that starts or
 * stops the broker; images arrive on the controller's context.
 */
public final class BrokerLifecycle implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(BrokerLifecycle.class);
    private static final int ACTIVATION_TIMEOUT_SECONDS = 30;
    private static final int SHUTDOWN_TIMEOUT_SECONDS = 15;
    private static final long RETRY_BACKOFF_MS = 1_000;

    private final BrokerRegistration registration;
    private final BrokerDecisions decisions;
    private final Promise<Void> active = Promise.promise();
    private volatile boolean shuttingDown;

    public BrokerLifecycle(BrokerConfig startup, BrokerRegistration registration) {
        this.registration = registration;
        this.decisions = new BrokerDecisions(startup);
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        BrokerRegistration now = delta.current().brokers().get(registration.nodeId());
        if (now != null && now.active() && now.incarnation().equals(registration.incarnation())) {
            active.tryComplete();
        }
        return Future.succeededFuture();
    }

    /**
     * Blocks until this broker may lead partitions, or logs a message and returns if the controller does not activate
     * it in time.
     */
    public void awaitActive(Vertx vertx, MetadataCommands metadata) {
        reportReady(vertx, metadata);
        try {
            active.future().await(ACTIVATION_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            log.warn(
                    "Broker {} is ready, but no controller has activated it within {} s. It will not lead any"
                            + " partitions until it is activated",
                    registration.nodeId(),
                    ACTIVATION_TIMEOUT_SECONDS);
        }
    }

    /** Retries until readiness is recorded in the metadata. Otherwise the broker would never lead a partition. */
    private void reportReady(Vertx vertx, MetadataCommands metadata) {
        metadata.submit(state -> BrokerDecisions.markReady(state, registration.nodeId(), registration.incarnation()))
                .onComplete(response -> {
                    boolean isKnown = response.succeeded() && response.result() instanceof Outcome.Done;
                    if (!isKnown && !shuttingDown) {
                        vertx.setTimer(RETRY_BACKOFF_MS, later -> reportReady(vertx, metadata));
                    }
                });
    }

    /**
     * Blocks until other brokers lead this broker's partitions, or until no election is possible. Returns immediately
     * on the last running broker of a cluster.
     */
    public void controlledShutdown(MetadataCommands metadata, MajorityMonitor majority) {
        shuttingDown = true;
        Promise<Void> alone = Promise.promise();
        majority.onPartitioned(alone::tryComplete);
        Future<?> moved = metadata.submit(
                state -> decisions.controlledShutdown(state, registration.nodeId(), registration.incarnation()));
        try {
            Future.any(moved, alone.future()).await(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            alone.tryComplete();
        }
        if (!moved.isComplete()) {
            log.warn(
                    "No quorum is available. Broker {} is shutting down without transferring leadership",
                    registration.nodeId());
        }
    }
}
