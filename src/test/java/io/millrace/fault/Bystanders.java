package io.millrace.fault;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Clients that use the rest of what a cluster does: searches, partitions that move, members of groups that come and go, a producer with a
 * quota. What they are told is not judged, but each has to be served again once all is well. Owned by one thread.
 */
final class Bystanders implements AutoCloseable {
    static final String MOVED = "moved";
    private static final String LIMITED = "limited";
    private static final int MEMBER_POLLS = 10;
    private static final Duration PAUSE = Pace.of(Duration.ofMillis(500)).plus(Pace.added(Duration.ofMillis(500)));
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Every search reads the whole topic and every move copies a partition, so without retention the load grows throughout a run. */
    private static final Map<String, String> BOUNDED = Map.of("segment.bytes", "1048576", "retention.bytes", "4194304");

    private final FaultCluster cluster;
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Integer> served = new ConcurrentHashMap<>();
    private volatile boolean stopping;
    private volatile boolean awaited;

    private interface Use {
        void once(int number) throws Exception;
    }

    Bystanders(FaultCluster cluster) throws Exception {
        this.cluster = cluster;
        cluster.createTopics(new NewTopic(MOVED, 2, (short) Math.min(2, cluster.size())).configs(BOUNDED));
        try (Admin admin = cluster.admin()) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, LIMITED)),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 100_000.0)))))
                    .all()
                    .get();
        }
        if (InstalledFeatures.contains("search")) {
            begin("searches", this::search);
        }
        begin("members", number -> comeAndGo());
        begin("limited writes", number -> write());
        if (cluster.size() > 1) {
            begin("moves", this::move);
        }
    }

    private void begin(String name, Use use) {
        served.put(name, 0);
        Thread thread = new Thread(
                () -> {
                    for (int number = 0; !stopping; number++) {
                        try {
                            use.once(number);
                            served.merge(name, 1, Integer::sum);
                        } catch (Exception | AssertionError notNow) {
                            // It is what the next ones are for.
                        }
                        pause();
                    }
                },
                "bystander: " + name);
        threads.add(thread);
        thread.start();
    }

    private void pause() {
        long endMs = WatchedLoad.nowMs() + PAUSE.toMillis();
        do {
            Await.passing(POLL);
        } while (!stopping && !awaited && WatchedLoad.nowMs() < endMs);
    }

    private void search(int number) {
        String http = cluster.https().get(number % cluster.size());
        var answer = new HttpProbe(http).get("/topics/" + MOVED + "/search?value=nobody&limit=1");
        if (answer.status() != 200) {
            throw new AssertionError(answer.body());
        }
    }

    private void comeAndGo() {
        Map<String, Object> config =
                Map.of("group.id", "passers-by", "auto.offset.reset", "latest", "default.api.timeout.ms", 10_000);
        try (KafkaConsumer<String, String> member = Clients.consumer(cluster.bootstrap(), config)) {
            member.subscribe(List.of(MOVED));
            for (int poll = 0; poll < MEMBER_POLLS; poll++) {
                member.poll(POLL);
            }
            member.commitSync();
        }
    }

    private void write() throws Exception {
        try (KafkaProducer<String, String> producer =
                Clients.producer(cluster.bootstrap(), Map.of("client.id", LIMITED, "max.block.ms", 10_000))) {
            for (int record = 0; record < 50; record++) {
                producer.send(new ProducerRecord<>(MOVED, "x".repeat(2_000))).get();
            }
        }
    }

    /** Each partition goes round the nodes. */
    private void move(int number) throws Exception {
        int size = cluster.size();
        List<Integer> next = List.of(1 + number % size, 1 + (number + 1) % size);
        TopicPartition partition = new TopicPartition(MOVED, number % 2);
        try (Admin admin = cluster.admin()) {
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(next))))
                    .all()
                    .get();
            Await.until(
                    partition + " is moved",
                    PATIENCE,
                    () -> admin.listPartitionReassignments(Set.of(partition))
                            .reassignments()
                            .get()
                            .isEmpty());
        }
    }

    /** Returns once each was served again. */
    void expectService() {
        Map<String, Integer> before = new TreeMap<>(served);
        awaited = true;
        before.forEach((name, count) ->
                Await.until(name + " are served again", PATIENCE.multipliedBy(2), () -> served.get(name) > count));
        awaited = false;
        System.out.println("served beside that: " + new TreeMap<>(served));
    }

    @Override
    public void close() {
        stopping = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
