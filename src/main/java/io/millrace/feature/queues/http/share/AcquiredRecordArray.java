package io.millrace.feature.queues.http.share;

import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.routing.RoutedShares.AcquiredPartition;
import io.millrace.feature.queues.service.AcquiredRecords;
import io.millrace.http.HttpMemory;
import io.millrace.http.Problem;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.decoding.SchemaNotLoadedException;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordArray;
import io.millrace.http.records.RecordBudget;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The records acquired by a share consumer, as JSON, and the automatic acknowledgements for those not delivered to the
 * client. Confined to one poll.
 */
final class AcquiredRecordArray implements AcquiredRecords {
    private static final int MAX_NAMED_RECORDS = 100;

    private final RecordArray records;
    private final RecordFormatConverter converter;
    private final Map<PartitionId, List<Acknowledgement>> autoAcknowledgements = new HashMap<>();
    private final Map<PartitionId, List<Acknowledgement>> undeliveredAcks = new HashMap<>();
    private Optional<RequestRejectedException> unreadable = Optional.empty();
    private final List<String> unreadableRecords = new ArrayList<>();

    /** Whether the remaining records go back unsent, because the response or the memory is full. */
    private boolean full;

    AcquiredRecordArray(
            EmbeddedFormat format, RecordFormatConverter converter, int maxBytes, HttpMemory.Reservation memory) {
        this.records = new RecordArray(format, maxBytes, memory);
        this.converter = converter;
    }

    /** Returns the schemas to fetch before these records are added. */
    Set<SchemaTag> missingSchemas(List<AcquiredPartition> partitions) {
        Set<SchemaTag> missing = new HashSet<>();
        for (AcquiredPartition partition : partitions) {
            partition.forEachRecord(
                    "",
                    records.budget()::tryDecompress,
                    (record, deliveries) -> converter.missing(record).forEach(missing::add),
                    offset -> {});
        }
        return missing;
    }

    void add(String topic, AcquiredPartition partition) {
        PartitionId place = partition.partitionId();
        boolean[] admitted = {true};
        Set<Long> rest = partition.forEachRecord(
                topic,
                bytes -> admitted[0] = !full && records.budget().tryDecompress(bytes),
                (record, deliveries) -> add(place, record, deliveries),
                offset -> release(
                        topic,
                        place,
                        offset,
                        new RequestRejectedException(RecordBudget.tooLargeError(place.partition(), offset))));
        full |= !admitted[0];
        rest.stream()
                .sorted()
                .forEach(offset -> acknowledge(
                        place,
                        admitted[0]
                                ? new Acknowledgement(offset, offset, AcknowledgeType.GAP)
                                : Acknowledgement.unsent(offset, offset)));
    }

    /**
     * A record that cannot be converted to this consumer's format is left to other members, which may use another
     * format.
     */
    private void add(PartitionId place, OutgoingRecord record, int deliveries) {
        try {
            if (records.budget().tryWrite(record) && records.add(converter.read(record), deliveries)) {
                noteHandedOver(undeliveredAcks.computeIfAbsent(place, known -> new ArrayList<>()), record.offset());
            } else {
                full = true;
                acknowledge(place, Acknowledgement.unsent(record.offset(), record.offset()));
            }
        } catch (RequestRejectedException mismatch) {
            release(record.topic(), place, record.offset(), mismatch);
        } catch (SchemaNotLoadedException later) {
            // A later poll fetches the remaining schemas.
            acknowledge(place, Acknowledgement.unsent(record.offset(), record.offset()));
        }
    }

    private void release(String topic, PartitionId place, long offset, RequestRejectedException cause) {
        unreadable = unreadable.or(() -> Optional.of(cause));
        unreadableRecords.add(topic + "-" + place.partition() + " at offset " + offset);
        acknowledge(place, offset, AcknowledgeType.RELEASE);
    }

    private static void noteHandedOver(List<Acknowledgement> ranges, long offset) {
        int last = ranges.size() - 1;
        boolean goesOn = last >= 0 && ranges.get(last).last() == offset - 1;
        long first = goesOn ? ranges.remove(last).first() : offset;
        ranges.add(Acknowledgement.unsent(first, offset));
    }

    private void acknowledge(PartitionId place, long offset, AcknowledgeType type) {
        acknowledge(place, new Acknowledgement(offset, offset, type));
    }

    private void acknowledge(PartitionId place, Acknowledgement acknowledgement) {
        autoAcknowledgements.computeIfAbsent(place, known -> new ArrayList<>()).add(acknowledgement);
    }

    @Override
    public int count() {
        return records.count();
    }

    @Override
    public Map<PartitionId, List<Acknowledgement>> autoAcknowledgements() {
        return autoAcknowledgements;
    }

    @Override
    public Map<PartitionId, List<Acknowledgement>> undeliveredAcks() {
        return undeliveredAcks;
    }

    @Override
    public Optional<RuntimeException> unreadable() {
        if (full && count() == 0 && unreadable.isEmpty()) {
            return Optional.of(new RequestRejectedException(HttpMemory.exhaustedError()));
        }
        if (unreadableRecords.size() <= 1) {
            return unreadable.map(RuntimeException.class::cast);
        }
        String others =
                unreadableRecords.stream().skip(1).limit(MAX_NAMED_RECORDS).collect(Collectors.joining(", "));
        return unreadable
                .map(RequestRejectedException::problem)
                .map(first -> new RequestRejectedException(new Problem(
                        first.code(),
                        first.detail() + " " + unreadableRecords.size()
                                + " unreadable records were released, including " + others + ".",
                        first.strimziMessages())));
    }

    @Override
    public Buffer end() {
        return records.end();
    }
}
