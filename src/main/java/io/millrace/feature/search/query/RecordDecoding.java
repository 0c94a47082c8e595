package io.millrace.feature.search.query;

import io.millrace.feature.search.output.MatchWriter;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.decoding.PayloadDecoder;
import io.millrace.http.masking.RecordMask;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and masks records for a search's filter and writer, which both see the same instance. Confined to one lane of the search,
 * which alternates between a worker and an event loop.
 */
final class RecordDecoding {
    private final PayloadDecoder payloads;
    private final RecordMask mask;
    private @Nullable CandidateRecord last;

    RecordDecoding(PayloadDecoder payloads, RecordMask mask) {
        this.mask = mask;
        this.payloads = payloads;
    }

    PayloadDecoder payloads() {
        return payloads;
    }

    RecordFilter filter(RecordFilter filter) {
        return new RecordFilter() {
            @Override
            public Verdict test(CandidateRecord record) {
                CandidateRecord shown = shown(record);
                last = shown;
                return filter.test(shown);
            }

            @Override
            public Optional<String> firstFailure() {
                return filter.firstFailure();
            }

            @Override
            public Optional<String> missingField() {
                return filter.missingField();
            }
        };
    }

    /** Writes the record that the filter has just accepted. */
    MatchWriter writer(MatchWriter writer) {
        return (batch, record, transaction) -> writer.write(batch, last == null ? shown(record) : last, transaction);
    }

    private CandidateRecord shown(CandidateRecord record) {
        return mask.apply(DecodedRecord.orSchemaNeeded(record, payloads));
    }
}
