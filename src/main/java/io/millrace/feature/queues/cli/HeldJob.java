package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.common.SystemClock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A job that a worker has received, and its lock. Confined to the thread that runs the job, except for {@link #takeOver}. */
final class HeldJob {
    /** Two extensions in a row can fail before the lock expires. */
    private static final int EXTENSIONS_PER_LOCK = 3;

    private static final int TOPIC_ID_CHARS = 8;

    /** Linux does not start a program if one variable exceeds 128 KB. */
    private static final int MAX_VARIABLE_BYTES = 64 << 10;

    private static final long RETRY_MS = 1_000;
    private static final long MAX_EXTENSION_WAIT_MS = 5_000;

    private final Console console;
    private final WorkerConnection connection;
    private final String queuePath;
    private final String id;
    private final String identity;
    private final int attempt;
    private final byte[] value;
    private final Optional<byte[]> key;
    private final JsonObject headers;
    private final long intervalMs;
    private volatile String receipt;

    /** The receipt whose lock cannot be extended, if any. */
    private String lostReceipt = "";

    private long nextExtensionMs;

    HeldJob(Console console, WorkerConnection connection, String queuePath, JsonObject record, long lockMs) {
        this.console = console;
        this.connection = connection;
        this.queuePath = queuePath;
        this.id = idOf(record) + topicSuffix(record);
        this.attempt = record.getInteger("delivery_count");
        this.value = Base64.getDecoder().decode(Objects.requireNonNullElse(record.getString("value_base64"), ""));
        this.key = Optional.ofNullable(record.getString("key_base64")).map(Base64.getDecoder()::decode);
        this.headers = record.getJsonObject("headers");
        this.identity = id + "@" + record.getLong("timestamp") + "#" + Arrays.hashCode(value);
        this.receipt = record.getString("receipt");
        this.intervalMs = lockMs / EXTENSIONS_PER_LOCK;
        this.nextExtensionMs = SystemClock.INSTANCE.monotonicMs() + intervalMs;
    }

    /** Returns the ID that the queue commands show for a record. */
    static String idOf(JsonObject record) {
        return record.getString("topic") + "-" + record.getInteger("partition") + "-" + record.getLong("offset");
    }

    /** Returns what distinguishes a job from one at the same offset of a deleted topic with the same name. */
    static String topicSuffix(JsonObject record) {
        String topicId = record.getString("topic_id");
        return topicId == null ? "" : "." + topicId.substring(0, TOPIC_ID_CHARS);
    }

    String id() {
        return id;
    }

    /** Unlike the ID, this differs from that of a job at the same offset after an unclean leader election. */
    String identity() {
        return identity;
    }

    int attempt() {
        return attempt;
    }

    byte[] value() {
        return value;
    }

    /** Returns the variables for the job's command. One that is empty here must be unset. */
    Map<String, Optional<byte[]>> variables() {
        return Map.of(
                "JOB_ID", utf8(id),
                "JOB_ATTEMPT", utf8(Integer.toString(attempt)),
                "JOB_KEY", key.filter(bytes -> fits("JOB_KEY", bytes)),
                "JOB_HEADERS", utf8(headers.encode()).filter(bytes -> fits("JOB_HEADERS", bytes)));
    }

    private static Optional<byte[]> utf8(String text) {
        return Optional.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private boolean fits(String variable, byte[] bytes) {
        if (bytes.length <= MAX_VARIABLE_BYTES
                && IntStream.range(0, bytes.length).allMatch(at -> bytes[at] != 0)) {
            return true;
        }
        console.printErr("Job " + id + " runs without " + variable
                + ", because a variable cannot hold a zero byte or more than 64 KB.");
        return false;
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
     * Accepts or releases the job.
     *
     * @param givesUp whether to stop waiting for a broker
     * @return false if the lock was lost, so that the job is delivered again
     */
    boolean acknowledge(JobOutcome outcome, BooleanSupplier givesUp) throws InterruptedException {
        JsonObject body = receipts(receipt);
        String action = switch (outcome) {
            case JobOutcome.Done _ -> "/accept";
            case JobOutcome.Failed(String reason) -> {
                body.put("reason", reason);
                yield "/release";
            }
            case JobOutcome.Interrupted _ -> {
                body.put("count_attempt", false);
                yield "/release";
            }
        };
        try {
            while (connection.post(queuePath + action, body).isEmpty()) {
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
