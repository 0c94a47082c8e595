package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.records.RecordSerdes;
import io.millrace.cli.terminal.Console;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Encodes and decodes the records of commands with the schemas in a registry. Stateless. */
public final class RegistrySerdes implements RecordSerdes {

    @Override
    public RecordSerdes.Encoder encoder(BrokerHttpClient registry, String topic) {
        return new SchemaEncoder(new SchemaClient(registry), topic);
    }

    @Override
    public UnaryOperator<ConsumerRecord<byte[], byte[]>> decoder(
            BrokerHttpClient registry, Console console, Runnable onFailure) {
        return new SchemaDecoder(new SchemaClient(registry), console, onFailure)::decoded;
    }
}
