package io.millrace.model.write;

import static io.millrace.model.state.Violation.require;

import io.millrace.model.change.Restore;
import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Life;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A read-process-write application that copies one topic to another in transactions. Either topic is deleted between two of its
 * requests or during them, and restored in a later step, so that restarts come in between. Owned by the thread of its sequence.
 */
final class Pipeline {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int INPUT = 0;
    private static final int OUTPUT = 1;
    private static final int MAX_BLOCK_MS = 300_000;

    /** A client retries for much longer if its topic is gone. */
    private static final long DELETED_TOPIC_WAIT_MS = 1_000;

    private final Life life;
    private final String id;
    private final List<String> topics = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private KafkaProducer<String, String> producer;

    /** The number of input records whose processing is known to be committed. */
    private int processed;

    private @Nullable Deletion deletion;

    /**
     * @param topic {@link #INPUT} or {@link #OUTPUT}
     * @param mustAbort whether the transaction referred to the topic, and did not try to commit until it was deleted
     */
    private record Deletion(int topic, boolean mustAbort, boolean acknowledged) {}

    Pipeline(Life life) {
        this.life = life;
        id = life.topic() + "-pipeline" + life.nextNumber();
        for (String name : List.of(id + "-in", id + "-out")) {
            life.createTemporary(new NewTopic(name, Optional.of(1), Optional.empty()));
            topics.add(name);
        }
        life.onEnd(() -> topics.forEach(life::delete));
        producer = start();
        life.onEnd(() -> producer.close(Duration.ZERO));
    }

    /** Fences the previous instance, and completes its transaction. */
    private KafkaProducer<String, String> start() {
        KafkaProducer<String, String> started = Clients.producer(
                life.brokers().bootstrap(),
                Map.of(
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        Transaction.TIMEOUT_MS,
                        "max.block.ms",
                        MAX_BLOCK_MS,
                        "enable.metrics.push",
                        false));
        started.initTransactions();
        return started;
    }

    void step(Random random) throws Exception {
        if (deletion != null) {
            restore(deletion, random);
            deletion = null;
            return;
        }
        feed(random);
        try (KafkaConsumer<String, String> consumer = consumer()) {
            List<String> batch = read(consumer, INPUT, processed);
            var offsets = Map.of(partition(INPUT), new OffsetAndMetadata(processed + batch.size()));
            var group = consumer.groupMetadata();
            KafkaProducer<String, String> instance = producer;
            List<Runnable> requests = List.of(
                    instance::beginTransaction,
                    () -> {
                        var sent = batch.stream()
                                .map(value -> instance.send(new ProducerRecord<>(topics.get(OUTPUT), value)))
                                .toList();
                        instance.flush();
                        sent.forEach(result -> Life.expect(result.state() == Future.State.SUCCESS, "a send failed"));
                    },
                    () -> instance.sendOffsetsToTransaction(offsets, group),
                    instance::commitTransaction);
            if (random.nextInt(4) == 0) {
                requests.forEach(Runnable::run);
                processed = written.size();
                life.log("processed " + processed);
            } else {
                deletion = delete(requests, random);
            }
        }
    }

    private void feed(Random random) throws Exception {
        try (KafkaProducer<String, String> source =
                Clients.producer(life.brokers().bootstrap(), Map.of("enable.metrics.push", false))) {
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                String value = "r" + written.size();
                source.send(new ProducerRecord<>(topics.get(INPUT), value)).get();
                written.add(value);
            }
        }
    }

    private Deletion delete(List<Runnable> requests, Random random) {
        int topic = random.nextInt(2);
        int sentBefore = Action.oneOf(random, List.of(1, 2, 3, 3));
        boolean concurrent = random.nextBoolean();
        life.log("deleted " + topics.get(topic) + " after request " + sentBefore + (concurrent ? ", in a race" : ""));
        requests.subList(0, sentBefore).forEach(Runnable::run);
        Duration delay = Duration.ofMillis(random.nextInt(30));
        var released = new CompletableFuture<Void>();
        var rest = released.thenRunAsync(
                () -> {
                    Await.passing(delay);
                    requests.subList(sentBefore, requests.size()).forEach(Runnable::run);
                },
                task -> new Thread(task, "pipeline").start());
        if (concurrent) {
            released.complete(null);
        }
        life.delete(topics.get(topic));
        Restore.awaitOnAllBrokers(life, topics.get(topic), false);
        released.complete(null);
        boolean acknowledged = rest.orTimeout(DELETED_TOPIC_WAIT_MS, TimeUnit.MILLISECONDS)
                .handle((done, failure) -> failure == null)
                .join();
        life.log(acknowledged ? "committed" : "not acknowledged");
        return new Deletion(topic, !concurrent && sentBefore >= (topic == INPUT ? 3 : 2), acknowledged);
    }

    private void restore(Deletion deleted, Random random) {
        String name = topics.get(deleted.topic());
        String newName = random.nextInt(3) == 0 ? id + "-as" + life.nextNumber() : name;
        life.log("restored " + newName);
        life.http(random)
                .post(
                        "/admin/deleted-topics/" + name + "/restore" + (newName.equals(name) ? "" : "?as=" + newName),
                        Map.of());
        topics.set(deleted.topic(), newName);
        Restore.awaitOnAllBrokers(life, newName, true);
        producer.close(Duration.ZERO);
        producer = start();

        try (KafkaConsumer<String, String> consumer = consumer()) {
            OffsetAndMetadata committed = life.get(
                            "the offsets of a group become stable", () -> consumer.committed(Set.of(partition(INPUT))))
                    .get(partition(INPUT));
            int offset = committed == null ? 0 : (int) committed.offset();
            List<String> output = read(consumer, OUTPUT, 0);
            String evidence = "offset " + offset + " of " + written.size() + ", output " + output;
            require(output.equals(written.subList(0, offset)), "output and offsets are committed together", evidence);
            require(offset >= (deleted.acknowledged() ? written.size() : processed), "a commit is final", evidence);
            require(!deleted.mustAbort() || offset == processed, "a deletion aborts the open transactions", evidence);
            processed = offset;
        }
    }

    /** Returns the committed values from an offset, once no transaction is open in the topic. */
    private List<String> read(KafkaConsumer<String, String> consumer, int topic, long offset) {
        TopicPartition partition = partition(topic);
        long end = life.get(
                "a partition has an end offset",
                () -> life.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset());
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        List<String> values = new ArrayList<>();
        life.retry("a committed reader reaches the end", () -> {
            consumer.poll(POLL).forEach(record -> values.add(record.value()));
            Life.expect(consumer.position(partition) >= end, partition + " ends at " + end);
        });
        return values;
    }

    private KafkaConsumer<String, String> consumer() {
        return Clients.consumer(
                life.brokers().bootstrap(),
                Map.of(
                        "group.id",
                        id,
                        "isolation.level",
                        "read_committed",
                        "enable.auto.commit",
                        false,
                        "enable.metrics.push",
                        false));
    }

    private TopicPartition partition(int topic) {
        return new TopicPartition(topics.get(topic), 0);
    }
}
