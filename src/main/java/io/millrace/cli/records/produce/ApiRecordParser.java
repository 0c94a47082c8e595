package io.millrace.cli.records.produce;

import io.millrace.cli.records.ApiRecordFormat;
import io.millrace.cli.records.InputPlace;
import io.millrace.cli.records.LineFormat.KeyValue;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.EpochSeconds;
import io.millrace.http.app.RecordLine;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.records.IncomingRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads lines in the record format of {@code /api/v1}, for {@code produce --records}. Immutable. */
final class ApiRecordParser implements LineParser {
    private final ApiRecordFormat format;
    private final RecordTemplate template;
    private final int partitionCount;
    private final boolean repartition;
    private final Set<PayloadRole> encoded = EnumSet.noneOf(PayloadRole.class);

    /** @param repartition whether the partitions in the input are ignored */
    ApiRecordParser(
            ApiRecordFormat format, RecordTemplate template, int partitionCount, boolean encode, boolean repartition) {
        this.format = format;
        this.template = template;
        this.partitionCount = partitionCount;
        this.repartition = repartition;
        if (encode) {
            encoded.add(PayloadRole.VALUE);
            template.encoder().columns().key().ifPresent(schema -> encoded.add(PayloadRole.KEY));
        }
    }

    @Override
    public ProducerRecord<byte[], byte[]> parse(byte[] line, InputPlace place) {
        IncomingRecord given = read(line, place);
        KeyValue payload = template.encoder().encode(new KeyValue(bytes(given.key()), bytes(given.value())), place);
        List<Header> headers = new ArrayList<>();
        given.headers().forEach(header -> headers.add(new RecordHeader(header.key(), bytes(header.value()))));
        headers.addAll(template.headers());
        return new ProducerRecord<>(
                template.topic(),
                template.partition().or(() -> partition(given, place)).orElse(null),
                given.timestampMs() == IncomingRecord.NOW ? null : given.timestampMs(),
                payload.key(),
                payload.value(),
                headers);
    }

    private IncomingRecord read(byte[] line, InputPlace place) {
        RecordLine parsed = format.parse(line, place, encoded);
        long timestampMs = parsed.record().timestampMs();
        if (!parsed.hasOrigin() && EpochSeconds.isPlausible(timestampMs)) {
            throw CommandFailure.failed(
                    place + ": The timestamp " + timestampMs + " looks like seconds. Specify epoch milliseconds.");
        }
        return parsed.record();
    }

    private Optional<Integer> partition(IncomingRecord given, InputPlace place) {
        if (repartition) {
            return Optional.empty();
        }
        if (given.partition().orElse(0) >= partitionCount) {
            throw CommandFailure.failed(place + ": Topic " + template.topic() + " has no partition "
                    + given.partition().orElseThrow() + ". Use --repartition to choose partitions by key.");
        }
        return given.partition();
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        return Utils.toNullableArray(buffer);
    }
}
