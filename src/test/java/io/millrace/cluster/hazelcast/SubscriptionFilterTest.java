package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.BusAddress;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionFilterTest {
    private final List<RegistrationUpdateEvent> told = new ArrayList<>();
    private final List<String> members = new ArrayList<>(List.of("old", "other"));
    private final SubscriptionFilter table = new SubscriptionFilter(
            new RegistrationListener() {
                @Override
                public void registrationsUpdated(RegistrationUpdateEvent event) {
                    told.add(event);
                }
            },
            () -> members);

    private static RegistrationInfo at(String node) {
        return new RegistrationInfo(node, 1, false);
    }

    @Test
    void onlyMembersHearAnything() {
        table.registrationsUpdated(new RegistrationUpdateEvent("a", List.of(at("old"), at("dead"))));

        assertThat(told).hasSize(1);
        assertThat(told.get(0).registrations()).containsExactly(at("old"));
        assertThat(table.subscribersOf("a", List.of(at("dead")))).isEmpty();
    }

    @Test
    void aMemberGoesOnHearingItsOwnAddressWhenTheTableLosesIt() {
        String own = BusAddress.of("metadata", 1);
        assertThat(table.subscribersOf(own, List.of()))
                .as("before it was ever listed")
                .isEmpty();
        table.subscribersOf(own, List.of(at("old")));
        table.subscribersOf("millrace.news", List.of(at("old")));

        table.registrationsUpdated(new RegistrationUpdateEvent(own, List.of()));
        assertThat(told.get(0).registrations()).containsExactly(at("old"));
        assertThat(table.subscribersOf("millrace.news", List.of())).isEmpty();

        members.remove("old");
        assertThat(table.subscribersOf(own, List.of()))
                .as("while it is cut off")
                .isEmpty();
        members.add("old");
        assertThat(table.subscribersOf(own, List.of())).as("when it is back").containsExactly(at("old"));
        assertThat(table.subscribersOf(own, List.of(at("other"))))
                .as("when it is replaced")
                .containsExactly(at("other"));
    }

    @Test
    void theWaysToOtherNodesStayWhenOneIsForgotten() {
        String question = BusAddress.of("peer", 1) + ".question";
        List.of(question, BusAddress.of("metadata", 1), BusAddress.of("metadata", 12), "millrace.news")
                .forEach(table::recordLookup);

        table.invalidateBrokers(node -> node == 1);

        assertThat(told)
                .extracting(RegistrationUpdateEvent::address)
                .containsExactlyInAnyOrder("millrace.peer.1.question", "millrace.metadata.1");
    }

    @Test
    void whatWasReadOfATableThatIsLostIsForgottenOnce() {
        table.recordLookup("a");
        table.recordLookup("b");
        members.remove("old");

        table.registrationsLost();
        table.registrationsLost();

        assertThat(told).extracting(RegistrationUpdateEvent::address).containsExactlyInAnyOrder("a", "b");
        assertThat(told).allSatisfy(event -> assertThat(event.registrations()).isEmpty());
    }
}
