package io.millrace.http.app;

import io.millrace.http.records.IncomingRecord;

/**
 * A record from one line of JSON.
 *
 * @param hasOrigin whether it has the topic or offset that it was read from, unlike a record that was written by hand
 */
public record RecordLine(IncomingRecord record, boolean hasOrigin) {}
