package io.millrace.cli.start;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Produces numbered records, kills their leader while some are in flight, and reads them back from the other brokers.
 * The Kafka clients have their default settings. Confined to the command's thread.
 */
final class FailoverDemo {
    static final int BROKERS = 3;

    private static final int RECORDS = 100_000;
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    private final Console console;
    private final Map<String, Object> client;
    private final TopicPartition partition;

    FailoverDemo(Console console, String bootstrap, String newTopic) {
        this.console = console;
        this.client = Map.of("bootstrap.servers", bootstrap, "enable.metrics.push", false);
        this.partition = new TopicPartition(newTopic, 0);
    }

    /**
     * Fails unless every record is read once and in order.
     *
     * @param brokers the processes in the order of their IDs, which start at 1
     */
    void run(List<Process> brokers) throws InterruptedException, ExecutionException {
        List<String> sent =
                IntStream.range(0, RECORDS).mapToObj(Integer::toString).toList();
        produceAndKill(sent, brokers);
        List<String> read = readAll();
        if (!read.equals(sent)) {
            throw CommandFailure.failed("Read " + DisplayFormat.count(read.size(), "record") + " from topic "
                    + partition.topic() + ", which differ from those sent. Keep the data directory, and report a bug.");
        }
        console.printlnAndFlush("Read " + DisplayFormat.count(read.size(), "record")
                + " from the other brokers: none lost, duplicated or reordered.");
    }

    private void produceAndKill(List<String> values, List<Process> brokers)
            throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            String topic = partition.topic();
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) BROKERS)))
                    .all()
                    .get();
            console.printlnAndFlush("Producing " + DisplayFormat.count(values.size(), "record") + " to topic " + topic
                    + ", which has three replicas.");
            List<Future<?>> acknowledgments = new ArrayList<>();
            for (String value : values) {
                acknowledgments.add(producer.send(new ProducerRecord<>(topic, value)));
                if (acknowledgments.size() == values.size() / 2) {
                    acknowledgments.get(values.size() / 4).get();
                    int leader = producer.partitionsFor(topic).get(0).leader().id();
                    Process process = brokers.get(leader - 1);
                    process.toHandle().destroyForcibly(); // Process.destroyForcibly would close the output streams.
                    process.waitFor();
                    console.printlnAndFlush("Killed the leader, broker " + leader + ", with SIGKILL.");
                }
            }
            for (Future<?> acknowledgment : acknowledgments) {
                acknowledgment.get();
            }
            console.printlnAndFlush("All records are acknowledged.");
        }
    }

    private List<String> readAll() {
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long endOffset = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            while (consumer.position(partition) < endOffset) {
                var records = consumer.poll(READ_TIMEOUT);
                if (records.isEmpty()) {
                    throw CommandFailure.failed("No broker returned records of topic " + partition.topic()
                            + " for a minute. Start dev-cluster without --demo to see the brokers' logs.");
                }
                records.forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
