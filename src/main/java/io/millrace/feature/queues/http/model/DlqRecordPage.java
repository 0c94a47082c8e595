package io.millrace.feature.queues.http.model;

import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of DLQ records. Immutable. */
public record DlqRecordPage(
        String topic,
        List<DlqRecord> records,

        @Doc("Where the next page starts, or null at the end") @Nullable
        DlqOffset next) {
    /** The same page as the command line of 1.0.0-rc1 reads it. */
    public record Legacy(
            String topic, List<DlqRecord> letters, @Nullable DlqOffset next) {}
}
