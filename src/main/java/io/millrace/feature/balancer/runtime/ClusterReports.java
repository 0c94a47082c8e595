package io.millrace.feature.balancer.runtime;

import io.millrace.cluster.isrmap.BrokerReport;
import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.cluster.isrmap.ReplicaReport;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.balance.BrokerReport.LogDir;
import io.millrace.metadata.balance.BrokerReport.Replica;
import io.millrace.metadata.move.MoveRegistration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What one round of the balancer reads from the ISR map. Immutable.
 *
 * @param brokers the planner's view of each broker that has a report
 * @param lags the lag of the new replica of each move in flight, if its leader has reported a positive one
 */
record ClusterReports(
        Map<Integer, io.millrace.metadata.balance.BrokerReport> brokers,
        Map<Integer, Double> produceP99Ms,
        Map<MoveRegistration, Long> lags) {

    static ClusterReports read(IsrMap isrMap, ClusterImage image) {
        ClusterReports reports = new ClusterReports(new HashMap<>(), new HashMap<>(), new HashMap<>());
        image.brokers().keySet().forEach(id -> isrMap.report(id).ifPresent(report -> reports.add(report, image)));
        return new ClusterReports(
                Map.copyOf(reports.brokers), Map.copyOf(reports.produceP99Ms), Map.copyOf(reports.lags));
    }

    private void add(BrokerReport report, ClusterImage image) {
        List<LogDir> online = new ArrayList<>();
        Map<Integer, Integer> onlineIndex = new HashMap<>();
        List<LogDirReport> logDirs = report.status().logDirs();
        for (int index = 0; index < logDirs.size(); index++) {
            LogDirReport dir = logDirs.get(index);
            if (dir.offlineReason().isEmpty() && dir.totalBytes() > 0) {
                onlineIndex.put(index, online.size());
                online.add(
                        new LogDir(dir.path(), dir.totalBytes(), dir.totalBytes() - dir.usableBytes(), dir.cordoned()));
            }
        }
        List<Replica> replicas = new ArrayList<>(report.replicas().size());
        for (ReplicaReport replica : report.replicas()) {
            replicas.add(new Replica(
                    replica.id(),
                    onlineIndex.getOrDefault(replica.logDir(), Replica.UNKNOWN_DIR),
                    replica.sizeBytes(),
                    replica.rates().bytesIn(),
                    replica.rates().bytesOut()));
            MoveRegistration move = image.moves().inFlight().get(replica.id());
            if (move != null) {
                replica.leadership().stream()
                        .flatMap(leader -> leader.followers().stream())
                        .filter(follower -> move.adds(follower.nodeId()) && follower.lag() > 0)
                        .forEach(follower -> lags.put(move, follower.lag()));
            }
        }
        brokers.put(report.nodeId(), new io.millrace.metadata.balance.BrokerReport(report.ageMs(), online, replicas));
        produceP99Ms.put(report.nodeId(), report.status().produceP99Ms());
    }
}
