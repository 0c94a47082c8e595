package io.millrace.cli.records;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.logging.ProducerErrorCapture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the results of the records sent to a producer. The producer's I/O thread writes and the command reads.
 * Thread-safe because all state is atomic.
 */
final class SendTracker {
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final AtomicReference<@Nullable Failure> firstFailure = new AtomicReference<>();

    private final ProducerErrorCapture producerErrors;

    private record Failure(long recordNumber, Exception cause) {}

    /**
     * Creates a tracker with no records sent.
     *
     * @param producerErrors captures the errors that brokers return to the producer; owned by the caller
     */
    SendTracker(ProducerErrorCapture producerErrors) {
        this.producerErrors = producerErrors;
    }

    /** Returns the callback for the next record sent. */
    Callback nextCallback() {
        long recordNumber = sent.incrementAndGet();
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

    /** Throws if a record failed, because the remaining input would be written out of order. */
    void requireNoFailure() {
        Failure failure = firstFailure.get();
        if (failure != null) {
            throw CommandFailure.failed(
                    "Failed to produce record " + failure.recordNumber() + " ("
                            + DisplayFormat.count(written.get(), "record")
                            + " produced). "
                            + ClientErrors.explainSendFailure(failure.cause(), producerErrors.last())
                                    .message(),
                    failure.cause());
        }
    }
}
