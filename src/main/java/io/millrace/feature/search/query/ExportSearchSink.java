package io.millrace.feature.search.query;

import io.millrace.http.MediaTypes;
import io.millrace.feature.search.output.CsvLine;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;

/**
 * Sends matches as the lines of a file download. An incomplete export says so in its last line. Owned by the
 * connection's event loop.
 */
final class ExportSearchSink extends ResponseSink {
    /** After this many progress reports without a match, an empty line is sent to prevent an idle timeout. */
    private static final int QUIET_REPORTS = 20;

    private final boolean isTable;
    private int quietReports;

    private ExportSearchSink(HttpServerResponse response, String mediaType, String name, boolean isTable) {
        super(response, mediaType);
        this.isTable = isTable;
        response.putHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
    }

    /** Creates a JSON Lines export. */
    static ExportSearchSink ofLines(HttpServerResponse response, String topic) {
        return new ExportSearchSink(response, MediaTypes.NDJSON, topic + ".ndjson", false);
    }

    /** Creates a CSV export with a header. Its rows include their own line endings. */
    static ExportSearchSink ofTable(HttpServerResponse response, String topic, String head) {
        ExportSearchSink answer = new ExportSearchSink(response, MediaTypes.CSV, topic + ".csv", true);
        answer.pending().appendString(head);
        return answer;
    }

    @Override
    public void match(Match match, String id) {
        quietReports = 0;
        pending().appendBytes(match.json());
        if (!isTable) {
            pending().appendByte((byte) '\n');
        }
    }

    @Override
    public void progress(JsonObject progress, String id) {
        if (++quietReports >= QUIET_REPORTS) {
            quietReports = 0;
            pending().appendString(isTable ? "\r\n" : "\n");
            flush();
        }
    }

    @Override
    void lastWords(JsonObject done, String id) {
        if (done.getString("reason").equals(SearchProgress.FAILED)) {
            String message = done.getString("message");
            pending()
                    .appendString(
                            isTable
                                    ? "error," + CsvLine.cell(message) + "\r\n"
                                    : new JsonObject().put("error", message).encode() + "\n");
        }
    }
}
