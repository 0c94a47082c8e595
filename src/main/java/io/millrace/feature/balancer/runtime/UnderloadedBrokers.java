package io.millrace.feature.balancer.runtime;

import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.cluster.isrmap.LogDirReport;
import io.millrace.feature.balancer.runtime.BrokerTracker.Underloaded;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.controller.placement.RebalanceProposal;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Points out the brokers that lack their share and will not get it in this mode. Confined to the balancer's event loop. */
final class UnderloadedBrokers {
    private static final Logger log = LoggerFactory.getLogger(UnderloadedBrokers.class);

    private final BrokerTracker brokers;
    private final IsrMap isrMap;
    private List<Integer> logged = List.of();

    UnderloadedBrokers(BrokerTracker brokers, IsrMap isrMap) {
        this.brokers = brokers;
        this.isrMap = isrMap;
    }

    /** Skips brokers that are draining or cordoned, because they are meant to have few replicas. */
    List<Underloaded> find(ClusterImage image, Mode mode) {
        if (mode == Mode.ON) {
            return List.of();
        }
        return brokers.underloaded(RebalanceProposal.candidates(image).stream()
                .filter(id -> !isCordoned(id))
                .toList());
    }

    private boolean isCordoned(int broker) {
        return isrMap.summary(broker)
                .filter(report -> report.status().logDirs().stream().allMatch(LogDirReport::cordoned))
                .isPresent();
    }

    /** Logs each broker once for as long as it is underloaded. */
    void logNew(List<Underloaded> underloaded) {
        underloaded.stream()
                .filter(broker -> !logged.contains(broker.broker()))
                .forEach(broker -> log.info("{} Run 'millrace balance' to preview the moves.", broker.message()));
        logged = underloaded.stream().map(Underloaded::broker).toList();
    }
}
