package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.common.SystemClock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A job that a worker has received, and its lock. Confined to the thread that runs the job, except for {@link #takeOver}. */
final class HeldJob {
    /** Two extensions in a row can fail before the lock expires. */
    private static final int EXTENSIONS_PER_LOCK = 3;

    private static final long RETRY_MS = 1_000;
    private static final long MAX_EXTENSION_WAIT_MS = 5_000;

    private final Console console;
    private final WorkerConnection connection;
    private final String queuePath;
    private final String id;
    private final String identity;
    private final int attempt;
    private final byte[] value;
    private final long intervalMs;
    private volatile String receipt;

    /** The receipt whose lock cannot be extended, if any. */
    private String lostReceipt = "";

    private long nextExtensionMs;

    HeldJob(Console console, WorkerConnection connection, String queuePath, JsonObject record, long lockMs) {
        this.console = console;
        this.connection = connection;
        this.queuePath = queuePath;
        this.id = idOf(record);
        this.attempt = record.getInteger("delivery_count");
        this.value = Base64.getDecoder().decode(Objects.requireNonNullElse(record.getString("value_base64"), ""));
        this.identity = id + "@" + record.getLong("timestamp") + "#" + Arrays.hashCode(value);
        this.receipt = record.getString("receipt");
        this.intervalMs = lockMs / EXTENSIONS_PER_LOCK;
        this.nextExtensionMs = SystemClock.INSTANCE.monotonicMs() + intervalMs;
    }

    /** Returns the ID that the worker and the queue commands show for a received or failed record. */
    static String idOf(JsonObject record) {
        return record.getString("topic") + "-" + record.getInteger("partition") + "-" + record.getLong("offset");
    }

    String id() {
        return id;
    }

    /** Unlike the ID, this differs from that of a job at the same offset of a recreated topic. */
    String identity() {
        return identity;
    }

    int attempt() {
        return attempt;
    }

    byte[] value() {
        return value;
    }

    /** Continues under the lock of a later delivery of the same job. */
    HeldJob takeOver(HeldJob redelivered) {
        receipt = redelivered.receipt;
        console.printErr(
                "Job " + id + " was delivered again while its command is still running. The command continues.");
        return this;
    }

    /** A job that has lost its lock keeps running: its work may be half done. */
    void extendIfDue() throws InterruptedException {
        long nowMs = SystemClock.INSTANCE.monotonicMs();
        String used = receipt;
        if (nowMs < nextExtensionMs || used.equals(lostReceipt)) {
            return;
        }
        try {
            Duration timeout = Duration.ofMillis(Math.min(intervalMs, MAX_EXTENSION_WAIT_MS));
            Optional<JsonObject> extended = connection.post(queuePath + "/extend", receipts(used), timeout);
            nextExtensionMs = nowMs
                    + extended.map(lock -> lock.getLong("lock_ms") / EXTENSIONS_PER_LOCK)
                            .orElse(RETRY_MS);
        } catch (WorkerConnection.Rejected rejected) {
            lostReceipt = used;
            if (used.equals(receipt)) {
                console.printErr(
                        "Cannot extend the lock of job " + id + ", so it may run twice. " + rejected.getMessage());
            }
        }
    }

    /**
     * Accepts the job, or releases it with its error.
     *
     * @param givesUp whether to stop waiting for a broker
     * @return false if the lock was lost, so that the job is delivered again
     */
    boolean acknowledge(Optional<String> error, BooleanSupplier givesUp) throws InterruptedException {
        JsonObject body = receipts(receipt);
        error.ifPresent(reason -> body.put("reason", reason));
        try {
            while (connection
                    .post(queuePath + (error.isEmpty() ? "/accept" : "/release"), body)
                    .isEmpty()) {
                if (givesUp.getAsBoolean()) {
                    return false;
                }
                Thread.sleep(RETRY_MS);
            }
            return true;
        } catch (WorkerConnection.Rejected rejected) {
            if (rejected.isExpired()) {
                return false;
            }
            throw rejected;
        }
    }

    private static JsonObject receipts(String receipt) {
        return JsonObject.of("receipts", JsonArray.of(receipt));
    }
}
