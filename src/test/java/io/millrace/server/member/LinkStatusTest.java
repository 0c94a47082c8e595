package io.millrace.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.health.ReachableMembers;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.broker.BrokenLink;
import io.millrace.metadata.broker.BrokenLink.Port;
import io.millrace.metadata.broker.Membership;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Three brokers, of which broker 2 is the oldest and has evicted broker 3. Only the link between those two is broken. */
class LinkStatusTest {
    private static final BrokenLink BROKEN = new BrokenLink(2, 3, Port.MEMBERSHIP);

    @Test
    void aBrokerThatStillReachesTheEvictedOneRaisesTheAlertForTheBrokenLink() {
        LinkStatus status = statusOf(1, new View(List.of(2, 1), Set.of(3)));

        assertThat(status.broken()).isEmpty();
        assertThat(status.current()).singleElement().asString().contains(BROKEN.describe());
    }

    @Test
    void theOldestMemberListsTheLinkButCannotTellItFromAStoppedBroker() {
        LinkStatus status = statusOf(2, new View(List.of(2, 1), Set.of()));

        assertThat(status.broken()).containsExactly(BROKEN);
        assertThat(status.current()).isEmpty();
    }

    @Test
    void theEvictedBrokerListsOnlyTheLinkThatDoesNotAnswer() {
        LinkStatus status = statusOf(3, new View(List.of(3), Set.of(1)));

        assertThat(status.broken()).containsExactly(new BrokenLink(3, 2, Port.MEMBERSHIP));
        assertThat(status.current()).isEmpty();
    }

    private static LinkStatus statusOf(int nodeId, Membership view) {
        ClusterState state = ClusterState.empty(-1);
        for (int id = 1; id <= 3; id++) {
            state = state.apply(List.of(new BrokerRegistered(new BrokerRegistration(id, List.of(), Optional.empty()))));
        }
        BrokerConfig config = BrokerConfig.defaults().with("node.id", Integer.toString(nodeId));
        return new LinkStatus(config, state::image, new ReachableMembers(view), Set::of);
    }

    private record View(List<Integer> oldestFirst, Set<Integer> excluded) implements Membership {
        @Override
        public Map<Integer, UUID> members() {
            Map<Integer, UUID> members = new LinkedHashMap<>();
            oldestFirst.forEach(id -> members.put(id, new UUID(id, id)));
            return members;
        }

        @Override
        public Map<Integer, Integer> supportedLevels() {
            return Map.of();
        }

        @Override
        public Set<Integer> stopped() {
            return Set.of();
        }

        @Override
        public void onChange(Runnable listener) {
            // The members never change.
        }
    }
}
