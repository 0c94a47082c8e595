package io.millrace.partition.logdir;

import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.placement.Cordons;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/**
 * Applies {@code cordoned.log.dirs} to this broker's log directories, and records in the metadata whether it covers
 * them all. Must be notified before new logs are created. Confined to the thread that publishes images.
 */
public final class CordonListener implements ImageListener {
    private static final long RETRY_BACKOFF_MS = 1_000;

    private final Vertx vertx;
    private final BrokerConfig startup;
    private final LogManager logs;
    private final MetadataCommands metadata;
    private boolean started;

    public CordonListener(Vertx vertx, BrokerConfig startup, LogManager logs, MetadataCommands metadata) {
        this.vertx = vertx;
        this.startup = startup;
        this.logs = logs;
        this.metadata = metadata;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        if (!started || delta.brokerConfigsChanged()) {
            started = true;
            logs.cordon(EffectiveConfigs.ofBroker(startup, delta.current())
                    .cordonedLogDirs()
                    .paths());
            if (!Cordons.reconcile(delta.current(), startup).isEmpty()) {
                record();
            }
        }
        return Future.succeededFuture();
    }

    /** The image must not wait for this, because the command is evaluated only after it. */
    private void record() {
        metadata.submit(state -> new Decision<>(Cordons.reconcile(state.image(), startup), true))
                .onComplete(result -> {
                    if (!(result.succeeded() && result.result() instanceof Outcome.Done)) {
                        vertx.setTimer(RETRY_BACKOFF_MS, later -> record());
                    }
                });
    }
}
