package io.millrace.metadata.balance;

import io.millrace.metadata.balance.BrokerReport.LogDir;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The log directories that went above the upper bound and have not yet come below the lower one. Not thread-safe. */
final class FullDirs {
    private final Map<Integer, Set<String>> paths = new HashMap<>();

    void observe(Fleet fleet) {
        paths.keySet().removeIf(nodeId -> fleet.broker(nodeId) == null);
        for (Broker broker : fleet.brokers()) {
            if (broker.fresh) {
                paths.put(
                        broker.id,
                        broker.disks.logDirs().stream()
                                .filter(dir -> exceedsBound(fleet.settings, broker, dir))
                                .map(LogDir::path)
                                .collect(Collectors.toSet()));
            }
        }
    }

    private boolean exceedsBound(BalanceSettings settings, Broker broker, LogDir dir) {
        int percent = contains(broker, dir) ? settings.diskLowPercent() : settings.diskHighPercent();
        return dir.usedBytes() > dir.capacityBytes() / 100.0 * percent;
    }

    boolean contains(Broker broker, LogDir dir) {
        return paths.getOrDefault(broker.id, Set.of()).contains(dir.path());
    }

    /** Returns whether a directory in which the broker could put a new replica is full. */
    boolean blocks(Broker broker) {
        return !paths.getOrDefault(broker.id, Set.of()).isEmpty()
                && broker.disks.logDirs().stream().anyMatch(dir -> !dir.cordoned() && contains(broker, dir));
    }
}
