package io.millrace.cli.records.produce;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.client.ClientMetrics;
import io.millrace.cli.terminal.CommandFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Sends the records of an input until one fails, and tracks their results in input order. The producer must have no delivery
 * timeout, which would count a record's time in its queue: the {@link SendWatch} ends a wait without progress instead.
 *
 * <p>The command's thread sends. A second thread watches, also while the first one waits for input. This object's monitor guards
 * their state. The producer's I/O thread writes only to its {@link Sent} and to volatile fields.
 */
final class SendTracker {
    /** Covers the framing of a batch with one record. */
    private static final int BATCH_OVERHEAD_BYTES = 96;

    /** The most that a record or a header adds to its content. */
    private static final int FRAMING_BYTES = 10;

    private static final long PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long FLUSH_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than a full {@link SendWindow} takes. */
    private static final long INTERRUPT_GRACE_MS = 5_000;

    private final Producer<byte[], byte[]> producer;
    private final int batchLimitBytes;
    private final SendWindow window;
    private final SendWatch watch;
    private final SendResults results;
    private final Thread sender = Thread.currentThread();

    /** The oldest record without a result, and all later ones. */
    private final Deque<Sent> pending = new ArrayDeque<>();

    private @Nullable CommandFailure firstFailure;
    private boolean hasReason;
    private @Nullable Thread flusher;
    private volatile @Nullable Sent awaited;
    private volatile boolean isStopping;
    private volatile boolean hasWaited;
    private volatile boolean isExiting;

    /** Passes records to {@link #send}. */
    @FunctionalInterface
    interface Input {
        void read() throws IOException;
    }

    /** Ends the input after a failure. */
    private static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final class Sent implements Callback {
        private final long line;
        private final long sizeBytes;
        private @Nullable Exception failure;
        private boolean needsSending = true;
        private volatile boolean isComplete;

        Sent(long line, long sizeBytes) {
            this.line = line;
            this.sizeBytes = sizeBytes;
        }

        @Override
        public void onCompletion(@Nullable RecordMetadata metadata, @Nullable Exception cause) {
            if (cause instanceof BufferExhaustedException && !isStopping) {
                needsSending = true; // The producer reports this during the call, and has not queued the record.
                return;
            }
            if (cause != null) {
                failure = cause;
                isStopping = true;
            }
            isComplete = true;
            if (equals(awaited)) {
                LockSupport.unpark(sender);
            }
        }
    }

    /** @param batchLimitBytes the topic's {@code max.message.bytes} */
    SendTracker(
            Producer<byte[], byte[]> producer,
            int batchLimitBytes,
            SendWindow window,
            SendWatch watch,
            SendResults results) {
        this.producer = producer;
        this.batchLimitBytes = batchLimitBytes;
        this.window = window;
        this.watch = watch;
        this.results = results;
    }

    /** Reads the input, and returns the number of records once all are stored. A failure states where to continue. */
    long sendAll(Input input) {
        Thread watcher = Thread.ofPlatform().daemon().name("send-watch").start(this::watch);
        CommandFailure unreadable = null;
        try {
            try {
                input.read();
            } catch (CommandFailure | IOException invalid) {
                unreadable = ClientErrors.explain(invalid);
            } catch (Stopped afterFailure) {
                // The results name the record.
            }
            await(true);
        } finally {
            watcher.interrupt();
        }
        synchronized (this) {
            CommandFailure failure = firstFailure != null ? firstFailure : unreadable;
            if (failure != null) {
                throw CommandFailure.failed(failure.message() + " " + results.summary(), failure);
            }
            return results.stored();
        }
    }

    /**
     * Sends a record once there is room for it. One that may be too large for its topic goes in a batch of its own. If a small
     * record joined that batch, the client would split and retry it without end.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback reports the result.
    void send(ProducerRecord<byte[], byte[]> record, long line) {
        Sent sent = new Sent(line, sizeBytes(record));
        boolean isAlone = sent.sizeBytes + BATCH_OVERHEAD_BYTES > batchLimitBytes;
        while (!tryAdd(sent, isAlone)) {
            await(isAlone);
        }
        try {
            while (sent.needsSending) {
                sent.needsSending = false;
                producer.send(record, sent);
            }
        } catch (KafkaException failure) {
            sent.onCompletion(null, failure);
        }
        if (isAlone) {
            await(true);
        }
        if (isStopping) {
            throw new Stopped();
        }
    }

    private static long sizeBytes(ProducerRecord<byte[], byte[]> record) {
        long sizeBytes = FRAMING_BYTES + length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            sizeBytes += FRAMING_BYTES + header.key().length() + length(header.value());
        }
        return sizeBytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private synchronized boolean tryAdd(Sent sent, boolean isAlone) {
        if (isStopping) {
            throw new Stopped();
        }
        if (obstacle(isAlone) != null) {
            return false;
        }
        pending.add(sent);
        window.add(sent.sizeBytes);
        return true;
    }

    /** Returns the record to wait for until the window has room or is empty, or null if that is so. */
    private synchronized @Nullable Sent obstacle(boolean untilEmpty) {
        while (!pending.isEmpty() && pending.getFirst().isComplete) {
            retire(pending.removeFirst());
        }
        return untilEmpty || window.isFull() ? pending.peekFirst() : null;
    }

    private void retire(Sent sent) {
        window.release(sent.sizeBytes);
        boolean isComplete = sent.isComplete;
        Exception cause = isComplete ? sent.failure : null;
        if (isComplete && cause == null) {
            results.addStored(sent.line);
            return;
        }
        results.addMissing(sent.line, cause == null || cause instanceof RetriableException || isExiting);
        // The valid records of a rejected batch fail with a general exception.
        if (firstFailure == null || (cause instanceof ApiException && !hasReason)) {
            hasReason = cause == null || cause instanceof ApiException;
            CommandFailure reason = cause == null ? watch.timeout() : watch.explain(cause);
            firstFailure = CommandFailure.failed(
                    "Failed to produce the record on line " + sent.line + ". " + reason.message(), reason);
        }
    }

    private void await(boolean untilEmpty) {
        long sinceNanos = System.nanoTime();
        for (Sent oldest = obstacle(untilEmpty); oldest != null || isExiting; oldest = obstacle(untilEmpty)) {
            if (sender.isInterrupted()) {
                throw new InterruptException("Interrupted while waiting for acknowledgments");
            }
            // A batch that is not full could otherwise linger for as long as the user has configured.
            if ((untilEmpty || System.nanoTime() - sinceNanos >= FLUSH_AFTER_NANOS)
                    && (flusher == null || !flusher.isAlive())) {
                flusher = startFlush();
            }
            hasWaited = true;
            awaited = oldest;
            if (oldest == null || !oldest.isComplete) {
                LockSupport.parkNanos(PARK_NANOS);
            }
        }
    }

    private Thread startFlush() {
        return Thread.ofPlatform().daemon().name("send-flush").start(producer::flush);
    }

    private long throttleMs() {
        return ClientMetrics.max(producer.metrics(), "produce-throttle-time-max");
    }

    private void watch() {
        try {
            while (true) {
                Thread.sleep(SendWatch.CHECK_INTERVAL_MS);
                check();
            }
        } catch (InterruptedException done) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void check() {
        if (obstacle(true) != null && watch.hasTimedOut(results.stored(), throttleMs(), hasWaited)) {
            abandon();
            // The input ends early even if the last acknowledgment has just arrived.
            firstFailure = Objects.requireNonNullElseGet(firstFailure, watch::timeout);
        }
        hasWaited = false;
    }

    private void abandon() {
        isStopping = true;
        while (!pending.isEmpty()) {
            retire(pending.removeFirst());
        }
    }

    boolean hasFailed() {
        return isStopping;
    }

    /**
     * Stops for good because the process is exiting, and returns where to continue. It waits while acknowledgments arrive, so that no
     * record is left in doubt. The command's thread then reports nothing.
     */
    synchronized String interrupt() {
        isExiting = true;
        isStopping = true;
        startFlush();
        long lastStored = results.stored();
        long silentMs = 0;
        while (obstacle(true) != null && silentMs < INTERRUPT_GRACE_MS + throttleMs()) {
            silentMs = results.stored() > lastStored ? 0 : silentMs + TimeUnit.NANOSECONDS.toMillis(PARK_NANOS);
            lastStored = results.stored();
            LockSupport.parkNanos(PARK_NANOS);
        }
        producer.close(Duration.ZERO);
        abandon();
        return results.summary();
    }
}
