package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrokerExtension;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.Orders;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Kafka Streams application whose tasks the broker hands out ({@code group.protocol=streams}): joins, windows, a repartition topic and
 * stores come to the same as if nobody had killed its instances and its broker.
 */
@Tag("slow")
class StreamsGroupIT {
    private static final int ROUNDS = 4;
    private static final int ROUND = 60;
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Map<String, String> SETTINGS = SmallInternalTopics.and(Map.of(
            "group.streams.min.session.timeout.ms", "1000",
            "group.streams.session.timeout.ms", "5000",
            "group.streams.min.heartbeat.interval.ms", "100",
            "group.streams.heartbeat.interval.ms", "500",
            "group.streams.num.standby.replicas", "1",
            "group.initial.rebalance.delay.ms", "0"));

    @Test
    void comesToTheSameThroughKillsOfInstancesAndBroker(@TempDir Path home) throws Exception {
        try (TestBroker broker = BrokerExtension.brokerIn(home, SETTINGS)) {
            broker.start();
            try (ClientSession session = new ClientSession(broker)) {
                Orders orders = orders(session);
                List<ChildProcess> instances = new ArrayList<>();
                try {
                    for (int number = 0; number < 2; number++) {
                        instances.add(start(orders, home, number, "streams"));
                    }
                    for (int round = 0; round < ROUNDS; round++) {
                        orders.fill(round * ROUND, (round + 1) * ROUND);
                        awaitOrders(orders, round * ROUND + 1);
                        if (round < 2) {
                            instances.get(round).kill();
                            instances.set(round, start(orders, home, round, "streams"));
                        } else if (round == 2) {
                            broker.kill();
                            broker.start();
                        }
                    }
                    awaitResults(orders, ROUNDS * ROUND);
                } catch (AssertionError failed) {
                    throw new AssertionError(instances.get(0).story(), failed);
                } finally {
                    instances.forEach(ChildProcess::close);
                }
            }
        }
    }

    @Test
    void goesOnWhereItWasWithTheOtherProtocol(@TempDir Path home) throws Exception {
        try (TestBroker broker = BrokerExtension.brokerIn(home, SETTINGS)) {
            broker.start();
            try (ClientSession session = new ClientSession(broker)) {
                Orders orders = orders(session);
                List<String> protocols = List.of("classic", "streams", "classic");
                for (int round = 0; round < protocols.size(); round++) {
                    orders.fill(round * ROUND, (round + 1) * ROUND);
                    try (ChildProcess instance = start(orders, home, 0, protocols.get(round))) {
                        try {
                            awaitResults(orders, (round + 1) * ROUND);
                        } catch (AssertionError failed) {
                            throw new AssertionError(instance.story(), failed);
                        }
                        instance.terminate(PATIENCE);
                    }
                }
            }
        }
    }

    private static Orders orders(ClientSession session) throws Exception {
        String orders = session.topic(Orders.PARTITIONS, Map.of());
        String payments = session.topic(Orders.PARTITIONS, Map.of());
        String results = session.topic(Orders.PARTITIONS, Map.of());
        return new Orders(session.bootstrap(), new Orders.Topics(orders, payments, results));
    }

    private static ChildProcess start(Orders orders, Path home, int number, String protocol) throws Exception {
        return protocol.equals("classic") // It does not say when it leaves, and the group is not empty before.
                ? orders.start(home, number, "consumer.session.timeout.ms=6000", "consumer.heartbeat.interval.ms=1000")
                : orders.start(home, number, "group.protocol=" + protocol);
    }

    private static void awaitOrders(Orders orders, int count) {
        Await.until(count + " orders are counted", PATIENCE, () -> orders.counted() >= count);
    }

    private static void awaitResults(Orders orders, int count) {
        awaitOrders(orders, count);
        try {
            Await.until(
                    "all results are there", PATIENCE, () -> orders.results().equals(Orders.expected(count)));
        } catch (AssertionError late) {
            assertThat(orders.results()).isEqualTo(Orders.expected(count));
            throw late;
        }
    }
}
