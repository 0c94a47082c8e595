package io.millrace.server;

import io.millrace.cli.records.ApiRecordFormat;
import io.millrace.cli.records.InputPlace;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.app.AppRecord;
import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.app.BatchParser;
import io.millrace.http.app.RecordLine;
import io.millrace.http.decoding.PayloadRole;
import io.millrace.http.records.OutgoingRecord;
import java.util.Set;

/** Gives {@code produce} and {@code consume} the parser and the writer of the HTTP API. Stateless. */
final class HttpRecordFormat implements ApiRecordFormat {

    @Override
    public RecordLine parse(byte[] line, InputPlace place, Set<PayloadRole> encoded) {
        try {
            return BatchParser.parseLine(line, place.number(), encoded);
        } catch (RequestRejectedException invalid) {
            throw CommandFailure.failed(place + ": " + invalid.problem().detail(), invalid);
        }
    }

    @Override
    public AppRecord convert(OutgoingRecord record, Set<PayloadRole> decoded) {
        return AppRecordWriter.convertExactly(record, decoded);
    }
}
