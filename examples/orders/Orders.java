// Confirms orders. One transaction commits an order's offset, its event, the job for an email, and the job for a reminder.
// It needs only kafka-clients, which the broker's jar contains:
//   java -cp ../../target/millrace.jar Orders.java 127.0.0.1:9092 3d
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Orders {
    public static void main(String[] args) {
        String brokers = args[0];
        byte[] reminderDelay = args[1].getBytes(StandardCharsets.UTF_8);
        Map<String, Object> input = Map.of(
                "bootstrap.servers", brokers,
                "group.id", "shop",
                "enable.auto.commit", false,
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed");
        // Each instance needs its own ID, and keeps it when it restarts.
        Map<String, Object> output = Map.of("bootstrap.servers", brokers, "transactional.id", "shop-1");

        // After any failure the program exits. The next start aborts its open transaction, and reads those orders again.
        try (var consumer = new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(output, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of("orders"));
            while (true) {
                var orders = consumer.poll(Duration.ofSeconds(1));
                if (orders.isEmpty()) {
                    continue;
                }
                producer.beginTransaction();
                for (var order : orders) {
                    producer.send(new ProducerRecord<>("confirmed-orders", order.key(), order.value()));
                    producer.send(new ProducerRecord<>("emails", email("confirmation", order.value())));
                    var reminder = new ProducerRecord<String, String>("emails", email("reminder", order.value()));
                    reminder.headers().add("deliver-after", reminderDelay);
                    producer.send(reminder);
                }
                producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
                producer.commitTransaction();
            }
        }
    }

    private static String email(String template, String orderJson) {
        return "{\"template\":\"" + template + "\",\"order\":" + orderJson + "}";
    }
}
