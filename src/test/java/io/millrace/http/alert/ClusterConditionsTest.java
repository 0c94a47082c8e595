package io.millrace.http.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.BrokerRegistration.State;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.BrokerRegistered;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClusterConditionsTest {
    private static final TopicId ORDERS = new TopicId(1, 1);

    private int minInsyncReplicas = 1;
    private final ClusterConditions conditions = new ClusterConditions(60_000, topic -> minInsyncReplicas);
    private ClusterState cluster = ClusterState.empty(1);
    private Set<Integer> members = Set.of(1, 2);
    private long nowMs = 1_000_000_000;

    ClusterConditionsTest() {
        change(new BrokerRegistered(node(1, State.ACTIVE)));
        change(new BrokerRegistered(node(2, State.ACTIVE)));
        change(new TopicCreated(new TopicRegistration(ORDERS, "orders", Map.of(), List.of(partition(List.of(1, 2))))));
    }

    private static BrokerRegistration node(int id, State state) {
        return new BrokerRegistration(id, List.of(), Optional.empty()).withState(state);
    }

    private static PartitionRegistration partition(List<Integer> isr) {
        return new PartitionRegistration(0, 1, 0, 0, List.of(1, 2), isr);
    }

    private void change(MetadataChange change) {
        cluster = cluster.apply(List.of(change));
    }

    private List<JsonObject> after(long ms) {
        nowMs += ms;
        conditions.check(cluster.image(), QuorumStatus.of(cluster.image(), members), nowMs * 1_000_000, nowMs);
        return standing();
    }

    private List<JsonObject> standing() {
        return conditions.found().stream()
                .filter(alert -> !Alerts.isPending(alert))
                .toList();
    }

    private void node2(State state) {
        change(new BrokerRegistered(node(2, state)));
        change(new PartitionChanged(ORDERS, partition(state == State.ACTIVE ? List.of(1, 2) : List.of(1))));
    }

    @Test
    void aRestartIsNoAlert() {
        for (int restart = 0; restart < 5; restart++) {
            node2(State.FENCED);
            assertThat(after(10_000)).isEmpty();
            assertThat(after(40_000)).isEmpty();
            node2(State.ACTIVE);
            assertThat(after(5_000)).isEmpty();
        }
    }

    @Test
    void aNodeThatStaysAwayIsOneAndSoAreThePartitionsThatMissIt() {
        node2(State.FENCED);
        after(0);

        assertThat(after(61_000)).extracting(Alerts::kind).containsExactly("under_replicated", "broker_not_active");
        assertThat(standing())
                .extracting(alert -> alert.getString("message"))
                .containsExactly(
                        "1 partition is under-replicated: orders-0.",
                        "Broker 2 is down or cut off, and does not lead any partitions.");
        assertThat(standing()).allSatisfy(alert -> {
            assertThat(alert.getLong("since_ms")).isEqualTo(nowMs - 61_000);
            assertThat(alert.getLong("raised_ms")).isEqualTo(nowMs - 1_000);
            assertThat(alert.getJsonArray("unavailable_brokers")).containsExactly(2);
        });

        node2(State.ACTIVE);
        assertThat(after(5_000)).isEmpty();
    }

    @Test
    void whatBeganJustNowIsFoundAtOnceAndMarkedAsYoung() {
        node2(State.FENCED);
        after(0);

        assertThat(after(12_000)).isEmpty();

        assertThat(conditions.found())
                .extracting(Alerts::kind)
                .containsExactly("under_replicated", "broker_not_active");
        assertThat(conditions.found())
                .allSatisfy(alert -> assertThat(alert.getLong("since_ms")).isEqualTo(nowMs - 12_000));
    }

    /** It looks on an event loop, and most often when the cluster is in trouble. The square of this number would take minutes. */
    @Test
    @Timeout(20)
    void looksAtVeryManyPartitionsInATimeThatGrowsWithTheirNumber() {
        List<PartitionRegistration> behind = IntStream.range(0, 100_000)
                .mapToObj(number -> new PartitionRegistration(number, 1, 0, 0, List.of(1, 2), List.of(1)))
                .toList();
        change(new TopicCreated(new TopicRegistration(new TopicId(2, 2), "wide", Map.of(), behind)));
        after(0);

        assertThat(after(61_000).get(0).getInteger("partitions")).isEqualTo(100_000);
    }

    @Test
    void aPartitionWithoutALeaderSaysWhoHasItsLastCopy() {
        node2(State.FENCED);
        change(new PartitionChanged(
                ORDERS,
                new PartitionRegistration(0, PartitionRegistration.NO_LEADER, 1, 1, List.of(1, 2), List.of(2))));
        after(0);

        JsonObject offline = after(61_000).get(0);

        assertThat(offline.getString("message"))
                .startsWith("1 partition is offline")
                .contains("orders-0.", "on broker 2, which is down");
        assertThat(offline.getJsonArray("unavailable_brokers")).containsExactly(2);
    }

    @Test
    void countsThePartitionsOfUnreachableLeadersWithThoseThatWereOfflineBeforeTheQuorumWasLost() {
        List<PartitionRegistration> partitions = IntStream.range(0, 7)
                .mapToObj(number -> new PartitionRegistration(
                        number, number == 0 ? PartitionRegistration.NO_LEADER : 2, 0, 0, List.of(2), List.of(2)))
                .toList();
        change(new TopicCreated(new TopicRegistration(new TopicId(2, 2), "wide", Map.of(), partitions)));
        after(0);

        members = Set.of(1);

        assertThat(after(61_000).get(0).getString("message")).startsWith("7 partitions are offline");
    }

    @Test
    void partitionsWithTooFewCopiesToBeWrittenAreCritical() {
        minInsyncReplicas = 2;
        node2(State.FENCED);
        after(0);

        JsonObject unwritable = after(61_000).get(0);

        assertThat(unwritable.getString("severity")).isEqualTo(Alerts.CRITICAL);
        assertThat(unwritable.getString("message"))
                .startsWith("1 partition cannot accept acks=all")
                .contains("min.insync.replicas", "orders-0.");
        assertThat(unwritable.getJsonArray("unavailable_brokers")).containsExactly(2);
        assertThat(standing()).extracting(Alerts::kind).contains("under_min_isr", "under_replicated");
    }
}
