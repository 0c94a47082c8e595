package io.millrace.feature.search.output;

import io.millrace.filter.CandidateRecord;
import io.millrace.http.cluster.TransactionState;
import io.millrace.log.record.RecordBatch;

/** Serializes matching records. Called on the search's workers, one at a time. */
public interface MatchWriter {
    byte[] write(RecordBatch batch, CandidateRecord record, TransactionState transaction);
}
