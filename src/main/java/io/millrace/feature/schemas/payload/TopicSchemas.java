package io.millrace.feature.schemas.payload;

import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.log.record.SchemaTag;
import io.millrace.metadata.ViewRegistration;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A topic's default schemas, for keys and values whose producers do not use a registry. They are the latest versions of
 * the subjects named in the topic's config. Immutable.
 *
 * @param subjects selects the subjects that belong to the topic
 */
record TopicSchemas(Optional<SchemaTag> key, Optional<SchemaTag> value, Predicate<SubjectName> subjects) {
    static final TopicSchemas NONE = new TopicSchemas(Optional.empty(), Optional.empty(), subject -> false);

    /**
     * Looks up the schemas named in a topic's config. A subject that does not exist is ignored.
     *
     * @param settings the topic's own configs
     */
    static Future<TopicSchemas> of(SchemaLookup schemas, String topic, Map<String, String> settings) {
        Future<Optional<SchemaTag>> key = newest(schemas, settings.getOrDefault("key.schema.subject", ""));
        Future<Optional<SchemaTag>> value = newest(schemas, settings.getOrDefault("value.schema.subject", ""));
        List<SubjectName> subjects = Stream.of(PayloadRole.values())
                .map(role -> SubjectName.of(subject(topic, settings, role)))
                .toList();
        return Future.all(key, value).map(both -> new TopicSchemas(key.result(), value.result(), subjects::contains));
    }

    /** Returns the subject of a topic's keys or values. */
    static String subject(String topic, Map<String, String> settings, PayloadRole role) {
        String part = role == PayloadRole.KEY ? "key" : "value";
        String subject = settings.getOrDefault(part + ".schema.subject", "");
        String viewed = settings.getOrDefault(ViewRegistration.OF, "");
        return subject.isEmpty() ? (viewed.isBlank() ? topic : viewed) + "-" + part : subject;
    }

    private static Future<Optional<SchemaTag>> newest(SchemaLookup schemas, String subject) {
        return subject.isEmpty()
                ? Future.succeededFuture(Optional.empty())
                : schemas.latest(subject).map(found -> found.map(latest -> new SchemaTag.Id(latest.id())));
    }

    /** Frames a payload that names no schema with the topic's default schema. Empty if the topic has none. */
    Optional<FramedPayload> frame(ByteBuffer payload, PayloadRole role) {
        Optional<SchemaTag> tag = role == PayloadRole.KEY ? key : value;
        return tag.isEmpty() ? Optional.empty() : Optional.of(WireFormat.unprefixed(tag.get(), payload));
    }
}
