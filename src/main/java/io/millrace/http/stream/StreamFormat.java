package io.millrace.http.stream;

import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.json.ApiJson;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordWriter;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.service.FetchIsolation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** How a stream presents its records and positions. Confined to its stream. */
sealed interface StreamFormat {
    /** Returns a record's JSON. The future is complete unless a schema must be fetched. */
    Future<Buffer> write(OutgoingRecord record);

    String eventId(EventId id);

    FetchIsolation isolation();

    /** Whether the stream announces its start, and reports deleted records instead of failing. */
    boolean hasNotices();

    /** Whether text with NUL characters is written as a string, instead of base64. */
    default boolean escapesNul() {
        return false;
    }

    /** The format of the REST proxies. */
    record Proxy(RecordFormatConverter converter, RecordWriter writer, FetchIsolation isolation, ClusterView cluster)
            implements StreamFormat {
        @Override
        public boolean escapesNul() {
            return writer.escapesNul();
        }

        @Override
        public Future<Buffer> write(OutgoingRecord record) {
            return converter
                    .withSchemas(() -> Future.succeededFuture(record).map(converter::read))
                    .map(writer::write);
        }

        @Override
        public String eventId(EventId id) {
            return id.text(cluster);
        }

        @Override
        public boolean hasNotices() {
            return false;
        }
    }

    /** The format of the application API. */
    record Application(AppRecordWriter writer, FetchIsolation isolation) implements StreamFormat {
        @Override
        public Future<Buffer> write(OutgoingRecord record) {
            return writer.fetchSchemas(List.of(record)).map(fetched -> ApiJson.write(writer.convert(record)));
        }

        @Override
        public String eventId(EventId id) {
            return id.text();
        }

        @Override
        public boolean hasNotices() {
            return true;
        }
    }
}
