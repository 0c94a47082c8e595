package io.millrace.feature.resources.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.resources.plan.ResourceWorker;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.controller.DefaultReplication;
import io.millrace.security.access.Access;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExporterTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void reportsThatItOmitsTheConfigsOfABroker() {
        assertThat(omissionsAfter(new BrokerConfigChanged(0, Map.of("log.retention.ms", "1000"))))
                .singleElement()
                .asString()
                .contains("individual brokers");
    }

    @Test
    void doesNotTakeTheRecordedReplicationFactorForABrokersConfig() {
        assertThat(omissionsAfter(
                        DefaultReplication.atBootstrap(BrokerConfig.defaults().with("cluster", "a:1,b:1,c:1"))
                                .getFirst()))
                .isEmpty();
    }

    private List<String> omissionsAfter(MetadataChange change) {
        ClusterState state = ClusterState.empty(1).apply(List.of(change));
        return Exporter.export(
                        state.image(),
                        Access.ALLOW_ALL,
                        Optional.empty(),
                        Optional.empty(),
                        new ResourceWorker(vertx, Runnable::run))
                .omissions();
    }
}
