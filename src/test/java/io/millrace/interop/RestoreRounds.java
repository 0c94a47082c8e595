package io.millrace.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarCluster;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.SmallInternalTopics;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;

/**
 * Deletes and restores the topic {@code orders} while clients write to it, and compares what they report with what is stored.
 *
 * <p>A client is a program that takes a broker's address and its own name. As NAME, it sends unique values {@code NAME:N} to the two
 * partitions of {@code orders}, and prints {@code acknowledged VALUE} or {@code failed VALUE ERROR}. As NAME-txn, it writes each value to
 * both partitions and to {@code ledger} in one transaction, and prints {@code committed}, {@code aborted} or {@code unknown} likewise. It
 * never sends a value again, and replaces a producer that cannot continue.
 */
public final class RestoreRounds implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    enum Event {
        NONE,
        RECREATION,
        NEW_NAME,
        LOST_RESPONSES,
        LEADER_CHANGE
    }

    private final int brokers;
    private final FatJarCluster cluster;
    private final Random random = new Random(1);
    private final RestoreLedger ledger = new RestoreLedger();
    private final List<LossyProxy> proxies = new ArrayList<>();
    private final Map<String, ChildProcess> clients = new TreeMap<>();

    /** The topics that have had the name, with the numbers of records that their restores reported, unless those were estimates. */
    private final Map<String, Long> exactCounts = new TreeMap<>();

    /** The end offsets of those topics after their restores. */
    private final Map<TopicPartition, Long> renamed = new HashMap<>();

    RestoreRounds(Path home, int brokers) {
        this.brokers = brokers;
        this.cluster = new FatJarCluster(home, brokers, SmallInternalTopics.CONFIGS);
    }

    /** Takes a directory, the number of rounds, and {@code NAME=COMMAND} for each client. */
    public static void main(String[] args) throws Exception {
        Map<String, List<String>> commands = new TreeMap<>();
        Stream.of(args)
                .skip(2)
                .map(client -> client.split("=", 2))
                .forEach(parts -> commands.put(parts[0], List.of(parts[1].split(" "))));
        int count = Integer.parseInt(args[1]);
        // The first quarter has no faults.
        List<Event> events = IntStream.range(0, count)
                .mapToObj(round -> Event.values()[round % (round < count / 4 ? 3 : Event.values().length)])
                .toList();
        try (RestoreRounds rounds = new RestoreRounds(Path.of(args[0]), 3)) {
            rounds.run(commands, events);
        }
        System.out.println("PASSED: " + count + " rounds with " + commands.keySet());
    }

    void run(Map<String, List<String>> commands, List<Event> events) throws Exception {
        for (int id = 1; id <= brokers; id++) {
            FatJarNode node = cluster.node(id);
            proxies.add(new LossyProxy(FreePorts.next(), node.port()));
            node.set(
                    "advertised.listeners",
                    "PLAINTEXT://127.0.0.1:" + proxies.get(id - 1).port());
        }
        cluster.start(IntStream.rangeClosed(1, brokers).toArray());
        cluster.createTopics(new NewTopic("orders", 2, (short) brokers), new NewTopic("ledger", 1, (short) brokers));
        for (var client : commands.entrySet()) {
            List<String> command = new ArrayList<>(client.getValue());
            command.addAll(List.of("127.0.0.1:" + proxies.get(0).port(), client.getKey()));
            clients.put(client.getKey(), ChildProcess.start(client.getKey(), command, ledger::onLine));
        }
        try {
            for (int round = 0; round < events.size(); round++) {
                awaitProgress();
                System.out.println("Round " + (round + 1) + ": " + events.get(round));
                deleteAndRestore(events.get(round));
            }
            awaitProgress();
        } finally {
            ledger.summary().forEach((outcome, count) -> System.out.println(count + " " + outcome));
            System.out.println(http().get("/admin/alerts").body());
        }
        check();
    }

    private void awaitProgress() {
        Map<String, Long> before = new HashMap<>();
        clients.keySet()
                .forEach(name -> Stream.of(name, name + "-txn")
                        .forEach(producer -> before.put(producer, ledger.successes(producer))));
        before.forEach((producer, count) ->
                Await.until(producer + " writes again", PATIENCE, () -> ledger.successes(producer) > count + 1));
    }

    private void deleteAndRestore(Event event) throws Exception {
        String id = topicId();
        Thread elections = new Thread(this::changeLeaders);
        if (event == Event.LOST_RESPONSES) {
            ledger.onFault();
            proxies.forEach(LossyProxy::loseResponses);
            pause(100);
        } else if (event == Event.LEADER_CHANGE) {
            ledger.onFault();
            elections.start();
            pause(200);
        }
        delete();
        if (event == Event.LOST_RESPONSES) {
            for (LossyProxy proxy : proxies) {
                proxy.disconnect();
            }
        }
        pause(500);
        elections.join();
        if (event == Event.RECREATION || event == Event.NEW_NAME) {
            http().createTopic("orders", 2, brokers);
        }
        if (event == Event.RECREATION) {
            String other = topicId();
            pause(1_000);
            delete();
            rename(other);
        }
        if (event == Event.NEW_NAME) {
            rename(id);
        } else {
            restore("id=" + id);
        }
        if (event == Event.LEADER_CHANGE) {
            changeLeaders();
        }
    }

    /** The topic may be deleted at any step, so the requests may fail. */
    private void changeLeaders() {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
            for (TopicPartition partition : List.of(
                    new TopicPartition("orders", 0),
                    new TopicPartition("orders", 1),
                    new TopicPartition("__transaction_state", 0))) {
                List<Integer> replicas = new ArrayList<>(
                        IntStream.rangeClosed(1, brokers).boxed().toList());
                Collections.shuffle(replicas, random);
                orders.put(partition, Optional.of(new NewPartitionReassignment(replicas)));
            }
            admin.alterPartitionReassignments(orders)
                    .all()
                    .toCompletionStage()
                    .handle((done, failure) -> orders)
                    .toCompletableFuture()
                    .join();
            admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(orders.keySet()))
                    .partitions()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private void rename(String id) {
        String name = "orders-" + renamed.size() / 2;
        JsonObject restored = restore("id=" + id + "&as=" + name);
        assertThat(restored.getString("id")).isNotEqualTo(id);
        try (KafkaConsumer<String, String> consumer = Clients.consumer(cluster.bootstrap(), Map.of())) {
            renamed.putAll(consumer.endOffsets(List.of(new TopicPartition(name, 0), new TopicPartition(name, 1))));
        }
        if (!restored.getBoolean("records_estimated")) {
            exactCounts.put(name, restored.getLong("records"));
        }
    }

    private JsonObject restore(String query) {
        HttpProbe.Answer response = http().post("/admin/deleted-topics/orders/restore?" + query, "{}");
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json();
    }

    private void delete() {
        assertThat(http().delete("/admin/topics/orders").status()).isEqualTo(200);
    }

    private String topicId() {
        return http().get("/admin/topics/orders").json().getString("id");
    }

    private HttpProbe http() {
        return new HttpProbe(cluster.node(1 + random.nextInt(brokers)).http());
    }

    private void pause(int maxMs) {
        Await.passing(Duration.ofMillis(random.nextInt(maxMs)));
    }

    private void check() throws Exception {
        for (ChildProcess client : clients.values()) {
            client.kill();
        }
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            admin.fenceProducers(
                            clients.keySet().stream().map(name -> name + "-txn").toList())
                    .all()
                    .get();
        }
        Map<TopicPartition, List<String>> stored = new HashMap<>();
        try (KafkaConsumer<String, String> all = Clients.consumer(cluster.bootstrap(), Map.of());
                KafkaConsumer<String, String> committed =
                        Clients.consumer(cluster.bootstrap(), Map.of("isolation.level", "read_committed"))) {
            stored.put(new TopicPartition("ledger", 0), new ArrayList<>());
            Stream.concat(Stream.of("orders"), renamed.keySet().stream().map(TopicPartition::topic))
                    .forEach(topic -> IntStream.range(0, 2)
                            .forEach(index -> stored.put(new TopicPartition(topic, index), new ArrayList<>())));
            Map<TopicPartition, Long> ends = all.endOffsets(stored.keySet());
            assertThat(ends)
                    .as("no record has reached a topic under its new name")
                    .containsAllEntriesOf(renamed);
            committed.assign(stored.keySet());
            committed.seekToBeginning(stored.keySet());
            Await.until("no transaction is open", PATIENCE, () -> {
                var records = committed.poll(Duration.ofMillis(100));
                stored.forEach((partition, values) ->
                        records.records(partition).forEach(record -> values.add(record.value())));
                return ends.entrySet().stream().allMatch(end -> committed.position(end.getKey()) >= end.getValue());
            });
        }
        Map<String, Long> sizes = new HashMap<>();
        stored.forEach((partition, values) -> sizes.merge(partition.topic(), (long) values.size(), Long::sum));
        assertThat(sizes.entrySet()).as("the restores have counted all records").containsAll(exactCounts.entrySet());
        assertThat(ledger.check(stored)).isEmpty();
    }

    @Override
    public void close() throws IOException {
        clients.values().forEach(ChildProcess::close);
        cluster.close();
        for (LossyProxy proxy : proxies) {
            proxy.close();
        }
    }
}
