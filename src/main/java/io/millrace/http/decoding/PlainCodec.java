package io.millrace.http.decoding;

import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.IncomingRecord;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The codec of a build without a schema registry. Stateless. */
final class PlainCodec implements PayloadCodec, PayloadDecoder {

    @Override
    public PayloadCodec restrictedTo(Predicate<String> topics) {
        return this;
    }

    @Override
    public PayloadDecoder displayDecoder() {
        return this;
    }

    @Override
    public Future<PayloadDecoder> displayDecoder(String topic, Map<String, String> topicConfigs) {
        return Future.succeededFuture(this);
    }

    @Override
    public PayloadDecoder formatDecoder(EmbeddedFormat format) {
        if (format.hasSchema()) {
            throw unsupported(ProblemCode.NOT_ACCEPTABLE, format);
        }
        return this;
    }

    @Override
    public Future<EncodedRecords> encode(
            String topic,
            Map<String, String> topicConfigs,
            EmbeddedFormat format,
            SchemaFields fields,
            List<IncomingRecord> records) {
        return format.hasSchema()
                ? Future.failedFuture(unsupported(ProblemCode.UNSUPPORTED_MEDIA_TYPE, format))
                : Future.succeededFuture(new EncodedRecords(records, Optional.empty(), Optional.empty()));
    }

    @Override
    public Optional<SchemaTag> missing(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        return Optional.empty();
    }

    @Override
    public Future<Void> fetch(SchemaTag tag) {
        return Future.succeededFuture();
    }

    @Override
    public DecodedPayload decode(@Nullable ByteBuffer payload, List<RecordHeader> headers, PayloadRole role) {
        return new DecodedPayload(payload, Optional.empty());
    }

    private static RequestRejectedException unsupported(ProblemCode code, EmbeddedFormat format) {
        return new RequestRejectedException(
                code,
                "The " + format.name().toLowerCase(Locale.ROOT)
                        + " format needs the schema registry, which this build does not include."
                        + " Use the json, binary or text format.");
    }
}
