package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class ClusterCheckTest {
    private static final List<Node> BROKERS =
            List.of(new Node(1, "a", 9092), new Node(2, "b", 9092), new Node(3, "c", 9092));

    @Test
    void slowBrokersAreNotALostQuorum() {
        ClusterCheck check = new ClusterCheck(BROKERS.get(0), BROKERS, false, Set.of(2, 3));

        assertThat(check.problem().orElseThrow())
                .contains("brokers 2, 3", "busy")
                .doesNotContain("quorum");
    }

    @Test
    void aLostQuorumIsWhatABrokerReports() {
        ClusterCheck check = new ClusterCheck(BROKERS.get(0), BROKERS, true, Set.of(2, 3));

        assertThat(check.problem().orElseThrow()).contains("No quorum", "brokers 2, 3");
    }
}
