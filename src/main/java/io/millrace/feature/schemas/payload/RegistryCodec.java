package io.millrace.feature.schemas.payload;

import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.filter.FieldHistory;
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
    public Future<PayloadDecoder> displayDecoder(String topic, Map<String, String> topicConfigs) {
        return TopicSchemas.of(schemas, topic, topicConfigs)
                .map(defaults -> new RegistryDecoder(schemas, JsonForm.PLAIN, defaults));
    }

    @Override
    public PayloadDecoder formatDecoder(EmbeddedFormat format) {
        return new RegistryDecoder(schemas, JsonForm.TYPED, TopicSchemas.NONE);
    }

    @Override
    public Future<FieldHistory> declaredFields(String topic, Map<String, String> topicConfigs, PayloadRole role) {
        String subject = TopicSchemas.subject(topic, topicConfigs, role);
        return schemas.latest(subject)
                .compose(found -> found.map(latest -> schemas.versionsOf(
                                        new SchemaTag.Id(latest.id()), SubjectName.of(subject)::equals)
                                .map(versions -> SchemaHistories.of(latest.schema(), versions)))
                        .orElse(Future.succeededFuture(FieldHistory.NONE)));
    }

    @Override
    public Future<EncodedRecords> encode(
            String topic,
            Map<String, String> topicConfigs,
            EmbeddedFormat format,
            SchemaFields fields,
            List<IncomingRecord> records) {
        return new RecordEncoder(schemas, registrar, encoders).encode(topic, topicConfigs, format, fields, records);
    }
}
