package io.millrace.cli.records.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class SendTrackerTest {
    private int exhaustedSends;

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public synchronized void flush() {}

                @Override
                public synchronized Future<RecordMetadata> send(
                        ProducerRecord<byte[], byte[]> record, Callback callback) {
                    if (exhaustedSends-- > 0) {
                        callback.onCompletion(null, new BufferExhaustedException("full"));
                        return new CompletableFuture<>();
                    }
                    return super.send(record, callback);
                }
            };

    private SendTracker tracker(long timeoutMs) {
        return new SendTracker(
                producer,
                1 << 20,
                new SendWindow(SystemClock.INSTANCE),
                new SendWatch(timeoutMs, Optional::empty, warning -> {}, progress -> {}),
                new SendResults(Optional.empty()));
    }

    /** Sends the lines 1 to 5, and then lets the broker respond. */
    private long sendFive(long timeoutMs, Runnable responses) {
        SendTracker tracker = tracker(timeoutMs);
        return tracker.sendAll(() -> {
            synchronized (tracker) { // Keeps the watch from timing out first.
                for (int line = 1; line <= 5; line++) {
                    tracker.send(new ProducerRecord<>("orders", new byte[1]), line);
                }
                responses.run();
            }
        });
    }

    @Test
    void countsUnacknowledgedRecordsAsPossiblyStored() {
        assertThatThrownBy(() -> sendFive(1, producer::completeNext))
                .hasMessageContainingAll("line 2", "Produced 1 record.", "--lines 2- ", "4 unacknowledged records");
    }

    @Test
    void leavesOutTheRecordsThatWereStoredAfterARejectedBatch() {
        assertThatThrownBy(() -> sendFive(Integer.MAX_VALUE, () -> {
                    producer.completeNext();
                    producer.errorNext(new InvalidRecordException("no key"));
                    producer.errorNext(new InvalidRecordException("no key"));
                    producer.completeNext();
                    producer.completeNext();
                }))
                .hasMessageContainingAll("line 2", "no key", "Produced 3 records.", "--lines 2-3,6- ")
                .hasMessageNotContaining("unacknowledged");
    }

    @Test
    void anInterruptWaitsForTheRecordsThatWereSent() throws Exception {
        SendTracker tracker = tracker(Integer.MAX_VALUE);
        tracker.send(new ProducerRecord<>("orders", new byte[1]), 1);
        tracker.send(new ProducerRecord<>("orders", new byte[1]), 2);
        FutureTask<String> summary = new FutureTask<>(tracker::interrupt);

        Thread hook = Thread.ofPlatform().start(summary);
        Await.until("the interrupt waits", () -> hook.getState() == Thread.State.TIMED_WAITING);
        producer.completeNext();
        producer.completeNext();

        assertThat(summary.get()).contains("Produced 2 records.", "--lines 3- ").doesNotContain("unacknowledged");
    }

    @Test
    void waitsForRoomInTheProducersBuffer() {
        exhaustedSends = 3;

        long stored = sendFive(Integer.MAX_VALUE, () -> producer.history().forEach(record -> producer.completeNext()));

        assertThat(stored).isEqualTo(5);
        assertThat(producer.history()).hasSize(5);
    }
}
