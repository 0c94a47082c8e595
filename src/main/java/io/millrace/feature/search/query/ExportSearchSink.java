package io.millrace.feature.search.query;

import io.millrace.feature.search.output.CsvLine;
import io.millrace.http.MediaTypes;
import io.millrace.http.json.ApiJson;
import io.vertx.core.http.HttpServerResponse;
import java.util.Objects;

/**
 * Sends matches as the lines of a file download. An incomplete export says so in its last line. Owned by the
 * connection's event loop.
 */
final class ExportSearchSink extends ResponseSink {
    /** After this many progress reports without a match, an empty line is sent to prevent an idle timeout. */
    private static final int QUIET_REPORTS = 20;

    private final boolean isCsv;
    private int quietReports;

    /** The last line of an incomplete export. */
    record ExportFailure(String error) {}

    private ExportSearchSink(HttpServerResponse response, String mediaType, String name, boolean isCsv) {
        super(response, mediaType);
        this.isCsv = isCsv;
        response.putHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
    }

    /** Creates a JSON Lines export. */
    static ExportSearchSink jsonLines(HttpServerResponse response, String topic) {
        return new ExportSearchSink(response, MediaTypes.NDJSON, topic + ".ndjson", false);
    }

    /** Creates a CSV export with a header. Its rows include their own line endings. */
    static ExportSearchSink csv(HttpServerResponse response, String topic, String head) {
        ExportSearchSink answer = new ExportSearchSink(response, MediaTypes.CSV, topic + ".csv", true);
        answer.pending().appendString(head);
        return answer;
    }

    @Override
    public void match(Match match, String id) {
        quietReports = 0;
        pending().appendBytes(match.json());
        if (!isCsv) {
            pending().appendByte((byte) '\n');
        }
    }

    @Override
    public void progress(SearchStatus progress, String id) {
        if (++quietReports >= QUIET_REPORTS) {
            quietReports = 0;
            pending().appendString(isCsv ? "\r\n" : "\n");
            flush();
        }
    }

    @Override
    void writeTrailer(SearchStatus done, String id) {
        String message = Objects.requireNonNull(done.message());
        if (!message.isEmpty()) {
            pending()
                    .appendString(
                            isCsv
                                    ? "error," + CsvLine.cell(message) + "\r\n"
                                    : ApiJson.text(new ExportFailure(message)) + "\n");
        }
    }
}
