package io.millrace.http.decoding;

import io.millrace.filter.FieldHistory;
import io.millrace.http.CallerPermissions;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.IncomingRecord;
import io.millrace.security.access.Access;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Converts record keys and values between JSON and their stored bytes. Implementations must be thread-safe. */
public interface PayloadCodec {

    /** Returns a codec that treats every payload as plain bytes, and rejects the formats that need a schema. */
    static PayloadCodec plain() {
        return new PlainCodec();
    }

    /** Returns a codec that uses only the schemas of the given topics. */
    PayloadCodec restrictedTo(Predicate<String> topics);

    /** Returns a codec that uses only the schemas that a caller may see. */
    default PayloadCodec visibleTo(CallerPermissions caller) {
        return Access.ALLOW_ALL.equals(caller.access()) ? this : restrictedTo(caller::canSeeTopic);
    }

    /** Returns a codec that reports a failure while schemas cannot be looked up, instead of treating them as missing. */
    default PayloadCodec strict() {
        return this;
    }

    /** Returns a number that changes when the schemas do, and with them possibly what a payload decodes to. */
    default long revision() {
        return 0;
    }

    /** Creates a decoder whose JSON is meant for display and filters. Each reader needs its own. */
    PayloadDecoder displayDecoder();

    /** Like {@link #displayDecoder()}, but payloads that name no schema use those in the topic's own configs. */
    Future<PayloadDecoder> displayDecoder(String topic, Map<String, String> topicConfigs);

    /** Creates a decoder for a client that consumes in the given format. Throws if the format is not supported. */
    PayloadDecoder formatDecoder(EmbeddedFormat format);

    /** Returns the fields in all versions of the subject for a topic's keys or values. */
    default Future<FieldHistory> declaredFields(String topic, Map<String, String> topicConfigs, PayloadRole role) {
        return Future.succeededFuture(FieldHistory.NONE);
    }

    /** Serializes records for a topic with its own configs. Records in formats without schemas are returned unchanged. */
    Future<EncodedRecords> encode(
            String topic,
            Map<String, String> topicConfigs,
            EmbeddedFormat format,
            SchemaFields fields,
            List<IncomingRecord> records);
}
