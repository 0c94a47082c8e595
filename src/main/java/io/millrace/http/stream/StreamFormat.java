package io.millrace.http.stream;

import io.millrace.http.app.AppRecordWriter;
import io.millrace.http.decoding.RecordFormatConverter;
import io.millrace.http.json.ApiJson;
import io.millrace.http.records.OutgoingRecord;
import io.millrace.http.records.RecordWriter;
import io.millrace.partition.service.FetchIsolation;
import io.vertx.core.Future;
import java.util.List;

/** How a stream presents its records and positions. Confined to its stream. */
sealed interface StreamFormat {
    /** Returns a record's JSON. The future is complete unless a schema must be fetched. */
    Future<byte[]> write(OutgoingRecord record);

    FetchIsolation isolation();

    /** Whether the stream announces its start, and reports deleted records instead of failing. */
    boolean hasNotices();

    /** Whether text with NUL characters is written as a string, instead of base64. */
    default boolean escapesNul() {
        return false;
    }

    /** The format of the REST proxies. */
    record Proxy(RecordFormatConverter converter, RecordWriter writer, FetchIsolation isolation)
            implements StreamFormat {
        @Override
        public boolean escapesNul() {
            return writer.escapesNul();
        }

        @Override
        public Future<byte[]> write(OutgoingRecord record) {
            return converter
                    .withSchemas(() -> Future.succeededFuture(record).map(converter::read))
                    .map(read -> writer.write(read).getBytes());
        }

        @Override
        public boolean hasNotices() {
            return false;
        }
    }

    /** The format of the application API. */
    record Application(AppRecordWriter writer, FetchIsolation isolation) implements StreamFormat {
        @Override
        public Future<byte[]> write(OutgoingRecord record) {
            return writer.fetchSchemas(List.of(record)).map(fetched -> ApiJson.bytes(writer.convert(record)));
        }

        @Override
        public boolean hasNotices() {
            return true;
        }
    }
}
