package io.millrace.service;

import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.List;

/** Checks that remote storage has the records that the metadata lists for a topic. Callable from any event loop. */
@FunctionalInterface
public interface RemoteRecordsCheck {
    RemoteRecordsCheck UNAVAILABLE = topic -> Future.failedFuture("remote.store.bucket is not set on this broker.");

    /** Returns a line for each range of records that is missing. Fails if remote storage is unavailable. */
    Future<List<String>> missingRecords(TopicRegistration topic);
}
