package io.millrace.cli.records;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.csv.SchemaColumns;
import io.millrace.cli.records.LineFormat.KeyValue;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Converts keys and values for {@code produce --encode} and {@code consume --decode}. Implementations are stateless. */
public interface RecordSerdes {

    /** Rejects both options, for a build without schema support. */
    RecordSerdes UNAVAILABLE = new RecordSerdes() {
        @Override
        public Encoder encoder(BrokerHttpClient registry, String topic) {
            throw unavailable("--encode");
        }

        @Override
        public UnaryOperator<ConsumerRecord<byte[], byte[]>> decoder(
                BrokerHttpClient registry, Console console, Runnable onFailure) {
            throw unavailable("--decode");
        }

        private CommandFailure unavailable(String option) {
            return CommandFailure.usage(option + " needs schema support, which this build does not include."
                    + " Omit it to treat keys and values as plain bytes.");
        }
    };

    /** Converts the key and value of an input line to those of a record. */
    @FunctionalInterface
    interface Encoder {

        /** Encodes one line. An error message starts with {@code where}, the location of the line. */
        KeyValue encode(KeyValue line, InputPlace where);

        /** Returns the types in which {@link #encode} expects the cells of CSV input. */
        default SchemaColumns columns() {
            return SchemaColumns.NONE;
        }
    }

    /** Returns an encoder of JSON lines. Fails the command if the topic has no value schema. */
    Encoder encoder(BrokerHttpClient registry, String topic);

    /**
     * Returns a function that converts a record's key and value to JSON, and prints its warnings to the console.
     * It calls {@code onFailure} for each key or value that it cannot decode.
     */
    UnaryOperator<ConsumerRecord<byte[], byte[]>> decoder(
            BrokerHttpClient registry, Console console, Runnable onFailure);
}
