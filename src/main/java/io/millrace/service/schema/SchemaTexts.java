package io.millrace.service.schema;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.millrace.common.Outcome;
import io.millrace.coordinator.schema.SchemaContent;
import io.millrace.coordinator.schema.SchemaEvent;
import io.millrace.coordinator.schema.SchemaVersion;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The texts of registered schemas. They stay in the log; those that were read last are kept, up to a number of characters. Thread-safe
 * because the cache is.
 */
final class SchemaTexts {
    private static final long MAX_CHARS =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32);
    /** What an entry takes beside its text. */
    private static final int ENTRY_CHARS = 300;

    private static final int ATTEMPTS = 5;

    private final SchemaLog log;
    private final SchemaCopy copy;
    private final Cache<Key, SchemaContent> recent = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CHARS)
            .weigher((Key key, SchemaContent content) -> ENTRY_CHARS
                    + content.text().length()
                    + Objects.toString(content.metadata(), "").length()
                    + Objects.toString(content.ruleSet(), "").length())
            .build();

    private record Key(String type, UUID guid) {}

    SchemaTexts(SchemaLog log, SchemaCopy copy) {
        this.log = log;
        this.copy = copy;
    }

    /** What a version consists of; failed when its record cannot be read. */
    Future<SchemaContent> of(SchemaVersion version) {
        Key key = new Key(version.type(), version.guid());
        SchemaContent known = recent.getIfPresent(key);
        return known != null
                ? Future.succeededFuture(known)
                : read(version, ATTEMPTS).onSuccess(content -> recent.put(key, content));
    }

    private Future<SchemaContent> read(SchemaVersion version, int attempts) {
        return log.readOne(version.offset()).compose(answer -> {
            Optional<SchemaContent> found = answer instanceof Outcome.Done<SchemaLogCall.Found> done
                    ? in(done.value(), version)
                    : Optional.empty();
            if (found.isPresent()) {
                return Future.succeededFuture(found.get());
            }
            if (attempts == 0) {
                return Future.failedFuture(
                        new IllegalStateException("Failed to read the record of " + version + ": " + answer));
            }
            // Its record was written anew, and the old one compacted away; or there is another leader.
            return copy.catchUp().compose(caughtUp -> read(newest(version), attempts - 1));
        });
    }

    private static Optional<SchemaContent> in(SchemaLogCall.Found found, SchemaVersion version) {
        List<SchemaContent> content = new ArrayList<>(1);
        SchemaRecords.read(found.batches(), version.offset(), (event, offset) -> {
            if (offset == version.offset() && event instanceof SchemaEvent.Written written) {
                content.add(written.content());
            }
        });
        return content.stream().findFirst();
    }

    /** Another version with the same content does as well. */
    private SchemaVersion newest(SchemaVersion version) {
        return copy.catalog().withId(version.subject().context(), version.id()).stream()
                .filter(other -> other.guid().equals(version.guid()))
                .reduce((one, other) -> one.offset() > other.offset() ? one : other)
                .orElse(version);
    }
}
