package io.millrace.feature.schemas.payload;

import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.feature.schemas.type.Shape;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.decoding.EncodedRecords;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.decoding.SchemaFields;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.records.IncomingRecord;
import io.millrace.log.record.SchemaTag;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Encodes and decodes payloads with the schemas in this broker's registry. Immutable. */
public final class RegistryCodec implements PayloadCodec {

    private final SchemaLookup schemas;
    private final SchemaRegistrar registrar;
    private final WorkerExecutor encoders;

    public RegistryCodec(SchemaLookup schemas, SchemaRegistrar registrar, WorkerExecutor encoders) {
        this.schemas = schemas;
        this.registrar = registrar;
        this.encoders = encoders;
    }

    @Override
    public PayloadCodec restrictedTo(Predicate<String> topics) {
        return new RegistryCodec(schemas.restrictedTo(subject -> topics.test(subject.topic())), registrar, encoders);
    }

    @Override
    public PayloadCodec strict() {
        return new RegistryCodec(schemas.strict(), registrar, encoders);
    }

    @Override
    public long revision() {
        return schemas.revision();
    }

    @Override
    public PayloadDecoder displayDecoder() {
        return new RegistryDecoder(schemas, JsonForm.PLAIN, TopicSchemas.NONE);
    }

    @Override
    public Future<PayloadDecoder> displayDecoder(Map<String, String> topicConfigs) {
        return TopicSchemas.of(schemas, topicConfigs)
                .map(defaults -> new RegistryDecoder(schemas, JsonForm.PLAIN, defaults));
    }

    @Override
    public PayloadDecoder formatDecoder(EmbeddedFormat format) {
        return new RegistryDecoder(schemas, JsonForm.TYPED, TopicSchemas.NONE);
    }

    @Override
    public Future<List<String>> fieldNames(String topic, Map<String, String> topicConfigs, PayloadRole role) {
        String part = role == PayloadRole.KEY ? "key" : "value";
        String subject = topicConfigs.getOrDefault(part + ".schema.subject", "");
        return schemas.latest(subject.isEmpty() ? topic + "-" + part : subject)
                .map(found -> found.map(RegistryCodec::fieldNames).orElse(List.of()));
    }

    private static List<String> fieldNames(SchemaLookup.Latest latest) {
        FramedPayload firstType = WireFormat.unprefixed(new SchemaTag.Id(latest.id()), ByteBuffer.allocate(0));
        try {
            return latest.schema().rowFormat(firstType).shape() instanceof Shape.Fields struct
                    ? struct.fields().stream().map(Shape.Field::name).toList()
                    : List.of();
        } catch (SchemaMismatchException noFixedFields) {
            return List.of();
        }
    }

    @Override
    public Future<EncodedRecords> encode(
            String topic, EmbeddedFormat format, SchemaFields fields, List<IncomingRecord> records) {
        return new RecordEncoder(schemas, registrar, encoders).encode(topic, format, fields, records);
    }
}
