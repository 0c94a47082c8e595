package io.millrace.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NamedBrokersTest {
    @Test
    void aNodeThatIsNotActiveYetNamesAllSoThatNoAnswerIsEmpty() {
        ClusterImage image = image(State.STARTING, State.FENCED, State.STARTING);

        assertThat(image.brokersAdvertisedBy(1))
                .extracting(BrokerRegistration::nodeId)
                .containsExactlyInAnyOrder(1, 2, 3);
        assertThat(image.brokersAdvertisedBy(2)).hasSize(3);
    }

    @Test
    void anActiveNodeLeavesOutThoseThatClientsWouldAskInVain() {
        ClusterImage image = image(State.ACTIVE, State.FENCED, State.STOPPING);

        assertThat(image.brokersAdvertisedBy(1))
                .extracting(BrokerRegistration::nodeId)
                .containsExactlyInAnyOrder(1, 3);
    }

    private static ClusterImage image(State... states) {
        ClusterState state = ClusterState.empty(1);
        for (int i = 0; i < states.length; i++) {
            BrokerRegistration node = new BrokerRegistration(i + 1, List.of(), Optional.empty()).withState(states[i]);
            state = state.apply(List.of(new BrokerRegistered(node)));
        }
        return state.image();
    }
}
