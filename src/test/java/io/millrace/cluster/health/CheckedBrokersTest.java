package io.millrace.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CheckedBrokersTest {
    private static final UUID REGISTERED = new UUID(1, 1);
    private static final UUID RESTARTED = new UUID(2, 2);
    private static final long TIMEOUT_MS = 5_000;

    @Test
    void activeBrokersAndRunningFencedOnesAreChecked() {
        List<BrokerRegistration> brokers = List.of(
                broker(1, State.ACTIVE),
                broker(2, State.ACTIVE),
                broker(3, State.ACTIVE),
                broker(4, State.FENCED),
                broker(5, State.FENCED),
                broker(6, State.FENCED),
                broker(7, State.STARTING));
        Map<Integer, UUID> members = Map.of(1, REGISTERED, 2, REGISTERED, 4, REGISTERED, 6, RESTARTED, 7, REGISTERED);

        assertThat(CheckedBrokers.of(1, brokers, members)).isEqualTo(new CheckedBrokers(Set.of(2, 3), Set.of(4)));
    }

    @Test
    void aRestartedBrokerIsReachableWhileItRecoversItsLogs() {
        List<BrokerRegistration> brokers =
                List.of(broker(1, State.ACTIVE), broker(2, State.ACTIVE), broker(3, State.ACTIVE));
        PeerReports peers = new PeerReports(1);
        checkWithoutResponses(peers, CheckedBrokers.of(1, brokers, Map.of(1, REGISTERED)));
        assertThat(peers.unreachable(TIMEOUT_MS)).containsExactlyInAnyOrder(2, 3);

        checkWithoutResponses(peers, CheckedBrokers.of(1, brokers, Map.of(1, REGISTERED, 2, RESTARTED)));

        assertThat(peers.unreachable(TIMEOUT_MS)).containsExactly(3);
    }

    private static void checkWithoutResponses(PeerReports peers, CheckedBrokers checked) {
        for (long ms = 0; ms < 2 * TIMEOUT_MS; ms += PeerReports.TICK_MS) {
            peers.tick(checked.active(), checked.fenced(), Set.of());
            peers.startChecks(true);
        }
    }

    private static BrokerRegistration broker(int nodeId, State state) {
        return new BrokerRegistration(nodeId, REGISTERED, 1, List.of(), Optional.empty(), state, false);
    }
}
