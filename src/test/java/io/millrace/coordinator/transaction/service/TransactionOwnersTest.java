package io.millrace.coordinator.transaction.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.coordinator.transaction.service.TransactionOwners.Owner;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.DynamicConfigs;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactionOwnersTest {
    private static final int OWN_NODE = 1;
    private static final int OTHER_NODE = 2;
    private static final Owner SHOP = new Owner("shop", "10.0.0.7");

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private ClusterImage image = coordinatedBy(OWN_NODE, 3);
    private final TransactionOwners owners = new TransactionOwners(vertx, () -> image, OWN_NODE, clock, 2);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static ClusterImage coordinatedBy(int leader, int leaderEpoch) {
        PartitionRegistration shard =
                new PartitionRegistration(0, leader, leaderEpoch, 1, List.of(1, 2), List.of(1, 2));
        TopicRegistration topic =
                new TopicRegistration(new TopicId(1, 1), InternalTopics.TRANSACTION_STATE, Map.of(), List.of(shard));
        return new ClusterImage(
                "c", 1, 1, Map.of(), Map.of(topic.name(), topic), Map.of(topic.id(), topic), DynamicConfigs.NONE);
    }

    private Map<String, Owner> of(String... ids) {
        return owners.of(List.of(ids)).await();
    }

    @Test
    void knowsWhoCameLast() {
        owners.recordOwner("orders", new Owner("before", "10.0.0.6"));
        owners.recordOwner("orders", SHOP);

        Map<String, Owner> known = of("orders", "payments");

        assertThat(known).containsOnly(Map.entry("orders", SHOP));
    }

    @Test
    void dropsAnIdThatIsUnusedForAWeek() {
        owners.recordOwner("orders", SHOP);
        owners.recordOwner("payments", SHOP);
        assertThat(of("orders", "payments")).hasSize(2);

        clock.advanceMs(Duration.ofDays(6).toMillis());
        assertThat(of("orders")).hasSize(1);
        clock.advanceMs(Duration.ofDays(2).toMillis());

        assertThat(of("orders", "payments")).containsOnlyKeys("orders");
    }

    @Test
    void doesNotBelieveItsOwnWordWhenItComesBackLate() {
        List<Object> told = new CopyOnWriteArrayList<>();
        vertx.eventBus().consumer(TransactionOwners.ADDRESS, message -> told.add(message.body()));
        owners.recordOwner("orders", new Owner("before", "10.0.0.6"));
        owners.recordOwner("orders", SHOP);
        Await.until("both are told", () -> told.size() == 2);

        vertx.eventBus().publish(TransactionOwners.ADDRESS, told.get(0));
        Await.until("the first is told again", () -> told.size() == 3);

        assertThat(of("orders")).containsOnly(Map.entry("orders", SHOP));
    }

    @Test
    void theNextCoordinatorKnowsWhomTheOneBeforeSaw() {
        TransactionOwners next = new TransactionOwners(vertx, () -> image, OTHER_NODE, clock, 2);
        owners.recordOwner("orders", new Owner("before", "10.0.0.6"));
        owners.recordOwner("orders", SHOP);

        image = coordinatedBy(OTHER_NODE, 4);

        Await.until(
                "the other node hears of it",
                Duration.ofSeconds(5),
                () -> next.of(List.of("orders")).await().containsValue(SHOP));
        image = coordinatedBy(OTHER_NODE, 5);
        assertThat(next.of(List.of("orders")).await()).isEmpty();
    }

    @Test
    void knowsNobodyAfterTheCoordinatorWasElsewhere() {
        owners.recordOwner("orders", SHOP);

        image = coordinatedBy(OTHER_NODE, 4);
        Map<String, Owner> meanwhile = of("orders");
        image = coordinatedBy(OWN_NODE, 5);

        assertThat(meanwhile).isEmpty();
        assertThat(of("orders")).isEmpty();
        owners.recordOwner("orders", SHOP);
        assertThat(of("orders")).containsOnlyKeys("orders");
    }

    @Test
    void remembersNothingOfIdsThatAreCoordinatedElsewhere() {
        image = coordinatedBy(OTHER_NODE, 3);
        owners.recordOwner("orders", SHOP);

        image = coordinatedBy(OWN_NODE, 3);

        assertThat(of("orders")).isEmpty();
    }

    @Test
    void forgetsTheIdThatWasQuietTheLongest() {
        owners.recordOwner("first", SHOP);
        owners.recordOwner("second", SHOP);
        owners.recordOwner("third", SHOP);

        assertThat(of("first", "second", "third")).containsOnlyKeys("second", "third");
    }

    @Test
    void keepsNoLongTexts() {
        owners.recordOwner("x".repeat(2_000), SHOP);
        owners.recordOwner("orders", new Owner("y".repeat(2_000), "10.0.0.7"));

        assertThat(of("x".repeat(2_000))).isEmpty();
        assertThat(of("orders").values())
                .singleElement()
                .satisfies(owner -> assertThat(owner.clientId()).hasSizeLessThan(300));
    }
}
