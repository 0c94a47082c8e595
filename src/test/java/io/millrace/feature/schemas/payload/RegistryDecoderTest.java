package io.millrace.feature.schemas.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.type.JsonForm;
import io.millrace.feature.schemas.type.ParsedSchema;
import io.millrace.feature.schemas.type.WireFormat;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.log.record.SchemaTag;
import io.millrace.testkit.Seeds;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class RegistryDecoderTest {
    @Test
    void looksUpOnlyTheFirstRandomKeyThatStartsLikeSchemaId() {
        EmptyRegistry registry = new EmptyRegistry();
        RegistryDecoder decoder = new RegistryDecoder(registry, JsonForm.PLAIN, TopicSchemas.NONE);

        Seeds.random("random keys", 0)
                .longs(1_000, 1L << 48, 1L << 55)
                .forEach(key -> decoder.missing(
                                ByteBuffer.allocate(Long.BYTES).putLong(0, key), List.of(), PayloadRole.KEY)
                        .ifPresent(decoder::fetch));

        assertThat(registry.requests).isOne();
        assertThat(decoder.missing(ByteBuffer.wrap(WireFormat.withId(7, new byte[3])), List.of(), PayloadRole.KEY))
                .as("an ID that may just have been registered")
                .isPresent();
    }

    private static final class EmptyRegistry implements SchemaLookup {
        private int requests;

        private <T> Future<T> respond(T result) {
            requests++;
            return Future.succeededFuture(result);
        }

        @Override
        public Optional<ParsedSchema> cached(int id) {
            return Optional.empty();
        }

        @Override
        public Future<Optional<ParsedSchema>> find(int id) {
            return respond(Optional.empty());
        }

        @Override
        public Future<Optional<ParsedSchema>> find(UUID guid) {
            return respond(Optional.empty());
        }

        @Override
        public Future<Optional<Latest>> latest(String subject) {
            return respond(Optional.empty());
        }

        @Override
        public Future<List<ParsedSchema>> versionsOf(SchemaTag schema, Predicate<SubjectName> preferred) {
            return respond(List.of());
        }

        @Override
        public Optional<List<ParsedSchema>> cachedVersionsOf(SchemaTag schema, Predicate<SubjectName> preferred) {
            return Optional.empty();
        }

        @Override
        public int highestId() {
            return 0;
        }

        @Override
        public SchemaLookup restrictedTo(Predicate<SubjectName> subjects) {
            return this;
        }

        @Override
        public SchemaLookup strict() {
            return this;
        }

        @Override
        public long revision() {
            return 0;
        }
    }
}
