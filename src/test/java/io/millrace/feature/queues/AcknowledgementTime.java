package io.millrace.feature.queues;

import io.millrace.bench.CoordinatorLoad;
import io.millrace.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;

/**
 * How long a share consumer waits until a broker, ours or any other, has confirmed that one record is settled: gets a record, accepts it and
 * commits that, again and again. Uses a topic and a group of its own, which it deletes. Run by hand, with the peers and the tests compiled:
 *
 * <pre>
 * java -cp "target/test-classes:$(cat target/peers/kafka.classpath)" io.millrace.feature.queues.AcknowledgementTime --bootstrap 127.0.0.1:9092
 * </pre>
 *
 * A Kafka that is alone needs {@code share.coordinator.state.topic.replication.factor=1} and {@code …min.isr=1}, as in the file that comes
 * with it.
 */
public final class AcknowledgementTime {
    private static final String USAGE = "usage: AcknowledgementTime --bootstrap HOST:PORT[,HOST:PORT...] [--seconds N]";
    private static final int RECORDS = 50_000;
    private static final int WARM_UP_SECONDS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final String bootstrap;
    private final String name = "acknowledgement-time-" + UUID.randomUUID();

    private AcknowledgementTime(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    public static void main(String[] arguments) throws Exception {
        Map<String, String> options = new HashMap<>(Map.of("--seconds", "10"));
        for (int at = 0; at + 1 < arguments.length; at += 2) {
            options.put(arguments[at], arguments[at + 1]);
        }
        String bootstrap = options.getOrDefault("--bootstrap", "");
        String seconds = options.getOrDefault("--seconds", "");
        if (arguments.length % 2 != 0
                || options.size() != 2
                || bootstrap.isEmpty()
                || !seconds.matches("[1-9]\\d{0,3}")) {
            System.err.println(USAGE);
            System.exit(2);
        }
        new AcknowledgementTime(bootstrap).run(Integer.parseInt(seconds));
    }

    private void run(int seconds) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
            try {
                beginEarliest(admin, AlterConfigOp.OpType.SET);
                fill();
                measure(seconds);
                admin.deleteShareGroups(List.of(name)).all().get();
            } finally {
                beginEarliest(admin, AlterConfigOp.OpType.DELETE);
                admin.deleteTopics(List.of(name)).all().get();
            }
        }
    }

    private void beginEarliest(Admin admin, AlterConfigOp.OpType change) throws Exception {
        AlterConfigOp earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), change);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(earliest)))
                .all()
                .get();
    }

    private void fill() {
        try (KafkaProducer<String, String> producer = Clients.producer(bootstrap, Map.of())) {
            for (int number = 0; number < RECORDS; number++) {
                var unused = producer.send(new ProducerRecord<>(name, Integer.toString(number)));
            }
        }
    }

    private void measure(int seconds) {
        Map<String, Object> config = Map.of(
                "group.id",
                name,
                "share.acknowledgement.mode",
                "explicit",
                "share.acquire.mode",
                "record_limit", // Else a poll hands over all that came in one batch.
                "max.poll.records",
                1);
        List<Double> millis = new ArrayList<>();
        try (KafkaShareConsumer<String, String> consumer = Clients.shareConsumer(bootstrap, config)) {
            consumer.subscribe(List.of(name));
            next(consumer);
            long warmNanos =
                    System.nanoTime() + Duration.ofSeconds(WARM_UP_SECONDS).toNanos();
            long endNanos = warmNanos + Duration.ofSeconds(seconds).toNanos();
            for (int done = 1; done < RECORDS && System.nanoTime() < endNanos; done++) {
                long took = settle(consumer);
                if (System.nanoTime() > warmNanos) {
                    millis.add(took / 1e6);
                }
                next(consumer);
            }
            settle(consumer);
        }
        CoordinatorLoad.print(
                millis.size() + " acknowledgements of one record, ms",
                millis.stream().mapToDouble(each -> each).toArray(),
                0);
    }

    /** Gets one record and accepts it, which the broker does not hear of yet. */
    private static void next(KafkaShareConsumer<String, String> consumer) {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < endNanos) {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                consumer.acknowledge(record);
                return;
            }
        }
        throw new IllegalStateException("no record within " + PATIENCE);
    }

    /** Tells the broker, and says how many nanoseconds its confirmation took. */
    private static long settle(KafkaShareConsumer<String, String> consumer) {
        long beginNanos = System.nanoTime();
        var answers = consumer.commitSync();
        long took = System.nanoTime() - beginNanos;
        answers.values()
                .forEach(failure -> failure.ifPresent(why -> {
                    throw new KafkaException("an acknowledgement was refused", why);
                }));
        return took;
    }
}
