package io.millrace.http.checklist;

import com.sun.management.UnixOperatingSystemMXBean;
import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigDescriptions;
import io.millrace.common.config.ConfigValue;
import io.millrace.common.text.Redaction;
import io.millrace.http.alert.LastBackup;
import io.millrace.metadata.service.ConfigService;
import io.millrace.partition.logdir.LogDirService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gathers the {@link BrokerFacts} of this broker. Thread-safe because its parts are. */
public final class BrokerInspector {
    private final ConfigService configs;
    private final LogDirService logDirs;
    private final List<LastBackup> backups;
    private final List<String> unencryptedPorts;
    private final String version;
    private final DiskInspector disks;

    /** @param unencryptedPorts those that other hosts can reach */
    public BrokerInspector(
            Vertx vertx,
            ConfigService configs,
            LogDirService logDirs,
            List<LastBackup> backups,
            List<String> unencryptedPorts,
            String version,
            Clock clock) {
        this.configs = configs;
        this.logDirs = logDirs;
        this.backups = List.copyOf(backups);
        this.unencryptedPorts = List.copyOf(unencryptedPorts);
        this.version = version;
        WorkerExecutor workers = vertx.createSharedWorkerExecutor(
                "millrace-checklist", configs.effective().logDirs().size());
        this.disks = new DiskInspector(workers, clock);
    }

    Future<BrokerFacts> inspect() {
        return logDirs.describeDisks()
                .compose(directories -> Future.all(directories.stream()
                        .filter(directory -> directory.offlineReason().isEmpty()) // An alert reports the others.
                        .map(directory -> disks.inspect(directory.path()))
                        .toList()))
                .map(measured -> facts(measured.list()));
    }

    private BrokerFacts facts(List<BrokerFacts.Disk> measured) {
        BrokerConfig config = configs.effective();
        Map<String, String> values = new TreeMap<>();
        for (ConfigValue each : ConfigDescriptions.ofBroker(config)) {
            each.value()
                    .filter(value -> !value.isEmpty())
                    .map(value -> each.key().sensitive() ? Redaction.HIDDEN : Redaction.ofAddress(value))
                    .ifPresent(value -> values.put(each.key().name(), value));
        }
        Object os = ManagementFactory.getOperatingSystemMXBean();
        return new BrokerFacts(
                config.nodeId(),
                version,
                values,
                unencryptedPorts,
                config.isTestBroker(),
                measured,
                os instanceof UnixOperatingSystemMXBean unix ? unix.getOpenFileDescriptorCount() : -1,
                os instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : -1,
                lastBackupMs(/* remote= */ false),
                lastBackupMs(/* remote= */ true));
    }

    private long lastBackupMs(boolean remote) {
        return backups.stream()
                .filter(source -> (source instanceof LastBackup.ToRemoteStorage) == remote)
                .mapToLong(source -> source.timeMs().orElse(0))
                .max()
                .orElse(0);
    }
}
