package io.millrace.feature.backup;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.backup.source.BackupMonitor;
import io.millrace.feature.backup.source.BackupResource;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LastBackup;
import java.util.List;

/** Wires the backups of a broker, and provides {@link LastBackup}. Confined to the startup thread. */
final class BackupWiring implements BrokerFeature {
    private final FeatureContext context;
    private final BackupMonitor monitor;

    BackupWiring(FeatureContext context) {
        this.context = context;
        this.monitor =
                new BackupMonitor(context.broker().config(), context.broker().clock());
        context.extensions().provide(LastBackup.class, monitor);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(monitor);
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        BackupResource resource = new BackupResource(context, http.services().disks(), monitor);
        context.broker().steps().doneAsync("backups", resource::stop);
        resource.addTo(routes);
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(monitor);
    }
}
