package io.millrace.feature.queues.http.queue;

import io.millrace.common.OperationError;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.http.queue.QueueMessages.QueueRecord;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.http.HttpMemory;
import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordBudget;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The records that one receive request has acquired, and the memory that they hold until it is closed. Confined to the request. */
final class ReceivedJobs implements AutoCloseable {
    /** Only compressed batches can reach this. */
    private static final int MAX_BYTES = 4 << 20;

    /** Lets the records behind an oversized one through. */
    private static final long OVERSIZED_DELAY_MS = 30_000;

    private final HttpMemory memory;
    private final HttpMemory.Reservation reservation;
    private final LargeRecordPermit.Claim permit;
    private final Receipt.Owner owner;
    private final BooleanSupplier hasDlq;
    private final List<Job> jobs = new ArrayList<>();
    private long bytes;
    private boolean lacksMemory;
    private Optional<OperationError> oversized = Optional.empty();

    private record Job(OutgoingRecord record, TopicId topicId, int deliveries, String receipt) {}

    ReceivedJobs(HttpMemory memory, LargeRecordPermit permit, Receipt.Owner owner, BooleanSupplier hasDlq) {
        this.memory = memory;
        this.reservation = memory.newReservation();
        this.permit = permit.claim(owner.id(), LargeRecordPermit.LARGE_BYTES);
        this.owner = owner;
        this.hasDlq = hasDlq;
    }

    int count() {
        return jobs.size();
    }

    long bytes() {
        return bytes;
    }

    /** Returns why a record stays in the queue although no retry can deliver it, if there is one. */
    Optional<OperationError> oversized() {
        return oversized;
    }

    /** Gives a new round another chance at the memory. */
    void startRound() {
        lacksMemory = false;
    }

    /** Returns why records went back unsent. */
    OperationError shortage() {
        return lacksMemory
                ? new OperationError(
                        OperationError.Reason.THROTTLED,
                        HttpMemory.exhaustedError().detail())
                : LargeRecordPermit.TAKEN;
    }

    /** Returns whether a record of this size may be decompressed now. */
    boolean admits(int recordBytes) {
        return bytes < MAX_BYTES
                && !lacksMemory
                && (recordBytes <= LargeRecordPermit.LARGE_BYTES
                        || (memory.isMostlyFree() && permit.admits(recordBytes)));
    }

    /** A large record that was only passed or refused must not hold up other requests while this one waits. */
    void releaseUnusedPermit() {
        if (bytes <= LargeRecordPermit.LARGE_BYTES) {
            permit.close();
        }
    }

    /** Adds a record, or returns the acknowledgement that gives it back. */
    Optional<Acknowledgement> add(QueueId queue, OutgoingRecord record, int deliveries) {
        long offset = record.offset();
        long recordBytes = record.sizeBytes();
        long heapBytes = RecordBudget.heapToWrite(record, false);
        if (!memory.newReservation().canEverGrow(heapBytes)) {
            return Optional.of(refuse(queue, record.partition(), offset, recordBytes + " bytes"));
        }
        if (!admits(Math.toIntExact(recordBytes))) {
            return Optional.of(Acknowledgement.unsent(offset, offset));
        }
        if (!reservation.tryGrow(heapBytes)) {
            lacksMemory = true;
            return Optional.of(Acknowledgement.unsent(offset, offset));
        }
        bytes += recordBytes;
        Receipt receipt = new Receipt(owner, new PartitionId(queue.topicId(), record.partition()), offset);
        jobs.add(new Job(record, queue.topicId(), deliveries, receipt.encode(queue)));
        return Optional.empty();
    }

    /** Returns the acknowledgement of a record that is too large to send. */
    Acknowledgement refuse(QueueId queue, int partition, long offset, String size) {
        String message = "The record at offset " + offset + " of " + queue.topic() + "-" + partition + " has "
                + size + ", which is too large to send over HTTP with this broker's heap."
                + " Increase MILLRACE_HEAP, or use a Kafka client.";
        if (hasDlq.getAsBoolean()) {
            return new Acknowledgement(offset, offset, AcknowledgeType.REJECT, Acknowledgement.AS_CONFIGURED, message);
        }
        oversized = Optional.of(new OperationError(OperationError.Reason.THROTTLED, message));
        return Acknowledgement.unsent(offset, offset, OVERSIZED_DELAY_MS);
    }

    Future<List<QueueRecord>> convert(AppRecordWriter writer) {
        return writer.fetchSchemas(jobs.stream().map(Job::record).toList()).map(fetched -> {
            List<QueueRecord> converted = jobs.stream()
                    .map(job -> new QueueRecord(
                            writer.convert(job.record()), job.topicId().toString(), job.deliveries(), job.receipt()))
                    .toList();
            jobs.clear(); // Frees their bytes before the response is written.
            return converted;
        });
    }

    @Override
    public void close() {
        reservation.close();
        permit.close();
    }
}
