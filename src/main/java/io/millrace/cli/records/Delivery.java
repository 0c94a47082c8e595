package io.millrace.cli.records;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Wording;
import io.millrace.logging.ProducerRefusals;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * What became of the records handed to a producer. Thread-safe because all it has is atomic: the producer's own thread
 * writes, the command reads.
 */
final class Delivery {
    private final AtomicLong handedOver = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final AtomicReference<@Nullable Failure> firstFailure = new AtomicReference<>();

    private final ProducerRefusals refusals;

    private record Failure(long recordNumber, Exception cause) {}

    /**
     * A delivery in which nothing was handed over yet.
     *
     * @param refusals hears what brokers say to the producer; belongs to the caller
     */
    Delivery(ProducerRefusals refusals) {
        this.refusals = refusals;
    }

    /** The callback for the next record that is handed over. */
    Callback next() {
        long recordNumber = handedOver.incrementAndGet();
        return (RecordMetadata metadata, Exception failure) -> {
            if (failure == null) {
                written.incrementAndGet();
            } else {
                firstFailure.compareAndSet(null, new Failure(recordNumber, failure));
            }
        };
    }

    long written() {
        return written.get();
    }

    /** Throws when a record was not written: the rest of the input would be written out of order. */
    void requireNoFailure() {
        Failure failure = firstFailure.get();
        if (failure != null) {
            throw CommandFailure.failed(
                    "Failed to produce record " + failure.recordNumber() + " (" + Wording.count(written.get(), "record")
                            + " produced). "
                            + ClientErrors.explainUnwritten(failure.cause(), refusals.last())
                                    .sentence(),
                    failure.cause());
        }
    }
}
