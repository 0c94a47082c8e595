package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerConfigChanged;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.testkit.LogCapture;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IgnoredConfigListenerTest {
    private ClusterState state = ClusterState.empty(1);

    @Test
    void warnsOnceForEachNewValue() {
        assertThat(warnings(1, Map.of("num.io.threads", "16", "log.retention.ms", "5")))
                .singleElement()
                .asString()
                .contains("num.io.threads", "broker 1")
                .doesNotContain("log.retention.ms");
        assertThat(warnings(1, Map.of("num.io.threads", "16"))).isEmpty();
        assertThat(warnings(1, Map.of("num.io.threads", "12"))).hasSize(1);
        assertThat(warnings(1, Map.of())).isEmpty();
    }

    @Test
    void warnsOfClusterDefaultsButNotOfOtherBrokers() {
        assertThat(warnings(2, Map.of("background.threads", "4"))).isEmpty();
        assertThat(warnings(ClusterImage.CLUSTER_DEFAULT, Map.of("background.threads", "4")))
                .hasSize(1);
    }

    private List<String> warnings(int owner, Map<String, String> configs) {
        ClusterImage before = state.image();
        state = state.apply(List.of(new BrokerConfigChanged(owner, configs)));
        try (LogCapture log = new LogCapture(IgnoredConfigListener.class)) {
            Future<Void> applied = new IgnoredConfigListener(1).onImage(MetadataDelta.between(before, state.image()));
            assertThat(applied.succeeded()).isTrue();
            return log.messages();
        }
    }
}
