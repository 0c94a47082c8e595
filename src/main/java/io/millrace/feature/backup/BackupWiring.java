package io.millrace.feature.backup;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.backup.http.BackupResource;
import io.millrace.feature.backup.restore.ExpiryHold;
import io.millrace.feature.backup.source.BackupCoordinator;
import io.millrace.feature.backup.source.BackupMonitor;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LastBackup;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.partition.retention.PartitionHold;
import java.util.List;

/** Wires the backups of a broker, and provides {@link LastBackup}. Confined to the startup thread. */
final class BackupWiring implements BrokerFeature {
    private final FeatureContext context;
    private final BackupMonitor monitor;
    private final ExpiryHold hold;

    BackupWiring(FeatureContext context) {
        this.context = context;
        this.monitor =
                new BackupMonitor(context.broker().config(), context.broker().clock());
        ClusterStore store = context.broker().resources().store();
        this.hold = new ExpiryHold(() -> store.state().image(), context.broker().clock());
        context.extensions().provide(PartitionHold.Factory.class, hold);
        context.extensions().provide(LastBackup.class, monitor);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(monitor);
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        BackupCoordinator coordinator =
                new BackupCoordinator(context, http.peers(), http.services().disks(), monitor);
        context.broker().steps().doneAsync("backups", coordinator::stop);
        TimedWait.await("the handlers of backup requests to start", coordinator.serve());
        new BackupResource(coordinator, context.broker().config().superUsers()).addTo(routes);
        hold.addTo(routes, http.mutatingServices().metadata());
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(monitor, hold);
    }
}
