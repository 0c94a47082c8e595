package orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.Fault;
import io.millrace.InjectedFault;
import io.millrace.Millrace;
import io.millrace.MillraceExtension;
import io.millrace.RecordMatch;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The example of docs/guides/testing.md. */
class OrdersTest {
    @RegisterExtension
    static final MillraceExtension millrace = new MillraceExtension().topic("orders", 3).resetBeforeEach();

    @Test
    void storesAnOrderOnce(Millrace broker) throws Exception {
        InjectedFault fault = broker.inject(Fault.loseAck().topic("orders").times(1));

        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "tea")).get();
        }

        assertThat(fault.hits()).isEqualTo(1);
        assertThat(broker.awaitRecords("orders", RecordMatch.any().valueContains("tea"))).hasSize(1);
    }
}
