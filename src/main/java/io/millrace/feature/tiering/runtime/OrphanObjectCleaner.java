package io.millrace.feature.tiering.runtime;

import io.millrace.feature.tiering.format.ManifestTracker;
import io.millrace.feature.tiering.s3.ObjectStore.ListedObject;
import io.millrace.feature.tiering.s3.ObjectStore.Page;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;

/**
 * Deletes orphaned objects under a partition's prefix: uploads whose manifest was never committed. Because a request
 * may arrive late, only objects of a minimum age by the object store's clock are deleted. Immutable.
 */
record OrphanObjectCleaner(StoreAccess store, String folder, ManifestTracker tracker, long ageMs) {
    /**
     * Continues the scan from a continuation token, which is empty for the first page. Returns the number of deleted
     * objects plus {@code before}.
     */
    Future<Integer> from(String next, int before) {
        return store.execute(open -> open.list(folder, next)).compose(page -> {
            List<String> old = page.objects().stream()
                    .filter(object -> isOld(object, page, ageMs))
                    .map(object -> object.key().substring(folder.length()))
                    .toList();
            List<String> orphans = tracker.orphans(old, true);
            Future<Void> deleted = Future.succeededFuture();
            for (String name : orphans) {
                deleted = deleted.compose(done -> store.execute(open -> open.delete(folder + name)));
            }
            int count = before + orphans.size();
            return deleted.compose(
                    done -> page.next().isEmpty() ? Future.succeededFuture(count) : from(page.next(), count));
        });
    }

    /** An object without a valid modification time is never considered old. */
    static boolean isOld(ListedObject object, Page page, long ageMs) {
        try {
            Instant now = ZonedDateTime.parse(page.now(), DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
            return Instant.parse(object.modified()).plusMillis(ageMs).isBefore(now);
        } catch (DateTimeParseException unclear) {
            return false;
        }
    }
}
