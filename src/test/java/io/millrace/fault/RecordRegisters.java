package io.millrace.fault;

import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RegistryProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Values that live in records: of compacted topics, written one by one or in transactions, and of the schema registry. Stateless. */
final class RecordRegisters {
    private static final String LATEST = "latest";
    private static final String PAIRS = "pairs";
    private static final Map<String, String> COMPACTED = Map.of(
            "cleanup.policy",
            "compact",
            "segment.bytes",
            "1048576",
            "segment.ms",
            "1000",
            "min.cleanable.dirty.ratio",
            "0.01",
            "delete.retention.ms",
            "1000");
    private static final Duration POLL = Duration.ofMillis(200);

    private RecordRegisters() {}

    /** Makes the topics of them. */
    static void prepare(String bootstrap) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            admin.createTopics(List.of(
                            new NewTopic(LATEST, 1, (short) -1).configs(COMPACTED),
                            new NewTopic(PAIRS, 2, (short) -1).configs(COMPACTED)))
                    .all()
                    .get();
        }
    }

    static Map<String, Register> of(String bootstrap, List<String> https) {
        Map<String, Register> registers = new TreeMap<>();
        registers.put(LATEST, new Latest(bootstrap));
        registers.put(PAIRS, new Pairs(bootstrap));
        if (InstalledFeatures.contains("schemas")) {
            registers.put("schemas", new Schemas(https));
        }
        return registers;
    }

    /** The newest value of each key of one partition. */
    private static Map<String, String> read(String bootstrap, TopicPartition partition) {
        Map<String, String> found = new HashMap<>();
        try (KafkaConsumer<String, String> consumer =
                Clients.consumer(bootstrap, Map.of("isolation.level", "read_committed", "fetch.max.wait.ms", 20))) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(POLL).forEach(record -> found.put(record.key(), record.value()));
            }
        }
        return found;
    }

    private static final class Latest implements Register {
        private final String bootstrap;
        private final KafkaProducer<String, String> producer;

        Latest(String bootstrap) {
            this.bootstrap = bootstrap;
            this.producer = Clients.producer(bootstrap, Map.of("linger.ms", 0));
        }

        @Override
        public void put(String key, String value) throws Exception {
            producer.send(new ProducerRecord<>(LATEST, 0, key, value)).get();
        }

        @Override
        public Map<String, String> read() {
            return RecordRegisters.read(bootstrap, new TopicPartition(LATEST, 0));
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }

    /** The same value in two partitions, written in a transaction; before some, another value is written and taken back. */
    private static final class Pairs implements Register {
        private final String bootstrap;
        private @Nullable KafkaProducer<String, String> producer;
        private int puts;

        Pairs(String bootstrap) {
            this.bootstrap = bootstrap;
        }

        @Override
        public void put(String key, String value) throws Exception {
            try {
                KafkaProducer<String, String> ready = producer == null ? begin() : producer;
                producer = ready;
                if (puts++ % 3 == 0) {
                    write(ready, key, "aborted " + value);
                    ready.abortTransaction();
                }
                write(ready, key, value);
                ready.commitTransaction();
            } catch (Exception failed) {
                close();
                throw failed;
            }
        }

        private KafkaProducer<String, String> begin() {
            KafkaProducer<String, String> begun = Clients.producer(
                    bootstrap, Map.of("transactional.id", PAIRS, "transaction.timeout.ms", 10_000, "linger.ms", 0));
            try {
                begun.initTransactions();
                return begun;
            } catch (RuntimeException failed) {
                begun.close(Duration.ZERO);
                throw failed;
            }
        }

        private static void write(KafkaProducer<String, String> producer, String key, String value) throws Exception {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(PAIRS, 0, key, value)).get();
            producer.send(new ProducerRecord<>(PAIRS, 1, key, value)).get();
        }

        /** Where the two differ, both, which nobody has put; but for keys that were put meanwhile, as the first is read before and after. */
        @Override
        public Map<String, String> read() {
            TopicPartition first = new TopicPartition(PAIRS, 0);
            Map<String, String> before = RecordRegisters.read(bootstrap, first);
            Map<String, String> others = RecordRegisters.read(bootstrap, new TopicPartition(PAIRS, 1));
            Map<String, String> ones = RecordRegisters.read(bootstrap, first);
            others.forEach((key, other) -> {
                String one = ones.getOrDefault(key, other);
                boolean differ = one.equals(before.get(key)) && !one.equals(other);
                ones.put(key, differ ? one + " and " + other : other);
            });
            return ones;
        }

        @Override
        public void close() {
            KafkaProducer<String, String> ready = producer;
            producer = null;
            if (ready != null) {
                ready.close(Duration.ZERO);
            }
        }
    }

    /** The newest schema of each subject. */
    private record Schemas(List<String> https) implements Register {
        private static final String FIELD = "field_";

        @Override
        public void put(String key, String value) {
            String schema = RegistryProbe.record(FIELD + value, "\"int\",\"default\":1");
            Answer answer = ask(registry -> registry.tryRegister(key, schema));
            if (answer.status() != 200) {
                throw new IllegalStateException(answer.body());
            }
        }

        private interface Question {
            Answer to(RegistryProbe registry);
        }

        /** As clients do that know all nodes. */
        private Answer ask(Question question) {
            List<String> refusals = new ArrayList<>();
            for (String http : https) {
                try {
                    Answer answer = question.to(new RegistryProbe(new HttpProbe(http)));
                    if (answer.status() < 500) {
                        return answer;
                    }
                    refusals.add(answer.body());
                } catch (AssertionError dead) {
                    refusals.add(Objects.toString(dead.getMessage()));
                }
            }
            throw new IllegalStateException("no node answers: " + refusals);
        }

        @Override
        public Map<String, String> read() {
            Map<String, String> found = new HashMap<>();
            for (Object subject : ask(registry -> registry.get("/subjects")).array()) {
                String schema = ask(registry -> registry.get("/subjects/" + subject + "/versions/latest"))
                        .json()
                        .getString("schema");
                int from = schema.indexOf(FIELD) + FIELD.length();
                found.put(subject.toString(), schema.substring(from, schema.indexOf('"', from)));
            }
            return found;
        }
    }
}
