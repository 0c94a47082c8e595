package io.millrace.feature.schemas.service;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.millrace.common.Outcome;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SchemaEvent;
import io.millrace.feature.schemas.coordinator.SchemaVersion;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Loads the texts of registered schemas from the log and caches the most recently read, up to a character limit.
 * Thread-safe because the cache is.
 */
final class SchemaTexts {
    private static final long MAX_CHARS =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32);
    /** The overhead of an entry, in addition to its text. */
    private static final int ENTRY_CHARS = 300;

    private static final int ATTEMPTS = 5;

    private final SchemaLog log;
    private final SchemaRegistryReplica replica;
    private final Cache<Key, SchemaContent> cache = CacheBuilder.newBuilder()
            .maximumWeight(MAX_CHARS)
            .weigher((Key key, SchemaContent content) -> ENTRY_CHARS
                    + content.text().length()
                    + Objects.toString(content.metadata(), "").length()
                    + Objects.toString(content.ruleSet(), "").length())
            .build();

    private record Key(String type, UUID guid) {}

    SchemaTexts(SchemaLog log, SchemaRegistryReplica replica) {
        this.log = log;
        this.replica = replica;
    }

    /** Returns the content of a version. Fails if its record cannot be read. */
    Future<SchemaContent> of(SchemaVersion version) {
        Key key = new Key(version.type(), version.guid());
        SchemaContent known = cache.getIfPresent(key);
        return known != null
                ? Future.succeededFuture(known)
                : read(version, ATTEMPTS).onSuccess(content -> cache.put(key, content));
    }

    private Future<SchemaContent> read(SchemaVersion version, int attempts) {
        return log.readBatch(version.offset()).compose(answer -> {
            Optional<SchemaContent> found = answer instanceof Outcome.Done<SchemaLogRpc.Response> done
                    ? findContent(done.value(), version)
                    : Optional.empty();
            if (found.isPresent()) {
                return Future.succeededFuture(found.get());
            }
            if (attempts == 0) {
                return Future.failedFuture(
                        new IllegalStateException("Failed to read the record of " + version + ": " + answer));
            }
            // The record was rewritten and the old one compacted away, or the leader has changed.
            return replica.catchUp().compose(caughtUp -> read(newest(version), attempts - 1));
        });
    }

    private static Optional<SchemaContent> findContent(SchemaLogRpc.Response found, SchemaVersion version) {
        List<SchemaContent> content = new ArrayList<>(1);
        SchemaRecords.read(found.batches(), version.offset(), (event, offset) -> {
            if (offset == version.offset() && event instanceof SchemaEvent.VersionWritten written) {
                content.add(written.content());
            }
        });
        return content.stream().findFirst();
    }

    /** Any version with the same content will do. */
    private SchemaVersion newest(SchemaVersion version) {
        return replica.catalog().versionsById(version.subject().context(), version.id()).stream()
                .filter(other -> other.guid().equals(version.guid()))
                .reduce((one, other) -> one.offset() > other.offset() ? one : other)
                .orElse(version);
    }
}
