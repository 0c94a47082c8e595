package io.millrace.feature.queues.http.model;

import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of DLQ records. Immutable. */
public record DlqRecordPage(
        String topic,
        List<DlqRecord> records,

        @Doc("Where the next page starts, or null at the end") @Nullable
        DlqOffset next) {}
