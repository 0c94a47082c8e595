package io.millrace.feature.queues.http.share;

import io.millrace.common.PartitionId;

import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.Verdict;
import io.millrace.feature.queues.coordinator.AcquiredRun;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.InMemoryFetchResult;
import io.millrace.http.cluster.RoutedShares.VisitedPartition;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.decoding.SchemaNotLoadedException;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.FetchedRecordExtractor;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordArray;
import io.millrace.feature.schemas.type.SchemaTag;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The records acquired by a share consumer, as JSON, and the automatic acknowledgements for those not delivered to the
 * client. Confined to one poll.
 */
final class AcquiredRecordArray {
    private final RecordArray records;
    private final RecordFormatConverter reading;
    private final Map<PartitionId, List<Acknowledgement>> unseen = new HashMap<>();
    private final Map<PartitionId, List<Acknowledgement>> handedOver = new HashMap<>();
    private Optional<RequestRejectedException> unreadable = Optional.empty();

    AcquiredRecordArray(EmbeddedFormat format, RecordFormatConverter reading) {
        this.records = new RecordArray(format, Integer.MAX_VALUE);
        this.reading = reading;
    }

    /** Returns the schemas to fetch before these records are added. */
    static Set<SchemaTag> missing(RecordFormatConverter reading, List<VisitedPartition> partitions) {
        Set<SchemaTag> missing = new HashSet<>();
        for (VisitedPartition partition : partitions) {
            unpacking("", partition).forEach(record -> {
                reading.missing(record).forEach(missing::add);
                return true;
            });
        }
        return missing;
    }

    private static FetchedRecordExtractor unpacking(String topic, VisitedPartition partition) {
        long from = partition.acquired().get(0).first();
        InMemoryFetchResult read = new InMemoryFetchResult(-1, -1, -1, List.of(), partition.batches());
        return new FetchedRecordExtractor(topic, partition.place().partition(), from, read);
    }

    void add(String topic, VisitedPartition partition) {
        PartitionId place = partition.place();
        Map<Long, Integer> expected = new HashMap<>();
        for (AcquiredRun run : partition.acquired()) {
            for (long offset = run.first(); offset <= run.last(); offset++) {
                expected.put(offset, run.deliveries());
            }
        }
        unpacking(topic, partition).forEach(record -> {
            Integer deliveries = expected.remove(record.offset());
            if (deliveries != null) {
                add(place, record, deliveries);
            }
            return true;
        });
        // Compaction and transaction markers leave offsets without a record.
        expected.keySet().forEach(offset -> say(place, offset, Verdict.GAP));
    }

    /**
     * A record that cannot be converted to this consumer's format is left to other members, which may use another
     * format.
     */
    private void add(PartitionId place, OutgoingRecord record, int deliveries) {
        try {
            records.add(reading.read(record), deliveries);
            noteHandedOver(handedOver.computeIfAbsent(place, known -> new ArrayList<>()), record.offset());
        } catch (RequestRejectedException mismatch) {
            unreadable = unreadable.or(() -> Optional.of(mismatch));
            say(place, record.offset(), Verdict.RELEASE);
        } catch (SchemaNotLoadedException later) {
            say(place, record.offset(), Verdict.RELEASE); // A later poll fetches the remaining schemas.
        }
    }

    private static void noteHandedOver(List<Acknowledgement> ranges, long offset) {
        int last = ranges.size() - 1;
        boolean goesOn = last >= 0 && ranges.get(last).last() == offset - 1;
        long first = goesOn ? ranges.remove(last).first() : offset;
        ranges.add(new Acknowledgement(first, offset, Verdict.RELEASE, 0, ""));
    }

    private void say(PartitionId place, long offset, Verdict verdict) {
        unseen.computeIfAbsent(place, known -> new ArrayList<>()).add(new Acknowledgement(offset, offset, verdict));
    }

    int count() {
        return records.count();
    }

    Map<PartitionId, List<Acknowledgement>> unseen() {
        return unseen;
    }

    /**
     * Returns the acknowledgements to send if the client does not receive the records. The deliveries still count, as
     * for Kafka clients.
     */
    Map<PartitionId, List<Acknowledgement>> handedOver() {
        return handedOver;
    }

    /** Returns why a record could not be delivered, if that happened. */
    Optional<RequestRejectedException> unreadable() {
        return unreadable;
    }

    Buffer end() {
        return records.end();
    }
}
