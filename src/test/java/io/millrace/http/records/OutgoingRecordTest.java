package io.millrace.http.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class OutgoingRecordTest {
    /** This size limits the records that a redrive holds at once. */
    @Test
    void countsTheObjectsOfEmptyHeaders() {
        var headers = Collections.nCopies(100_000, new RecordHeader("", ByteBuffer.allocate(0)));

        OutgoingRecord record = new OutgoingRecord("jobs", 0, 0, 0, null, null, headers);

        assertThat(record.sizeBytes()).isEqualTo(4_400_000);
    }
}
