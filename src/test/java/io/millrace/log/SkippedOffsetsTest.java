package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.LogFiles;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.ControlRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SkippedOffsetsTest {
    private final Path home;
    private final LogFixture fixture;

    SkippedOffsetsTest(@TempDir Path home) throws IOException {
        this.home = home;
        this.fixture = new LogFixture(home.resolve("log"), TopicConfig.defaults());
    }

    @AfterEach
    void close() throws IOException {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outliveTheirRecordsAndARestart(boolean killed) throws IOException {
        begin(1);
        begin(2);
        fixture.append(1);
        end(1, ControlRecord.Type.ABORT);
        end(2, ControlRecord.Type.COMMIT);
        fixture.flush();
        fixture.log().trimmer().advanceLogStart(7);
        begin(3);
        end(3, ControlRecord.Type.ABORT);
        fixture.flush();

        if (killed) {
            fixture.crash(home.resolve("copy"), directory -> {});
        } else {
            fixture.restart();
        }

        assertThat(skipped()).containsExactly(0L, 1L, 5L, 6L, 7L, 8L, 9L);
    }

    @Test
    void includeATransactionThatIsAbortedAfterARestart() throws IOException {
        begin(1);
        fixture.append(1);
        fixture.restart();

        end(1, ControlRecord.Type.ABORT);

        assertThat(skipped()).containsExactly(0L, 1L, 3L);
    }

    @Test
    void anInvalidFileIsIgnored() throws IOException {
        begin(1);
        end(1, ControlRecord.Type.ABORT);

        fixture.restart(directory -> Files.write(directory.resolve(LogFiles.SKIPPED_OFFSETS), new byte[40]));

        assertThat(skipped()).isEmpty();
    }

    private List<Long> skipped() {
        return LongStream.range(0, fixture.log().logEnd().offset())
                .filter(offset -> fixture.log().producers().skippedOffsets().count(offset, offset) > 0)
                .boxed()
                .toList();
    }

    private void begin(long producerId) throws IOException {
        append(TransactionTwin.records(producerId, (short) 0, 0, 2), AppendOrigin.VERIFIED_CLIENT);
    }

    private void end(long producerId, ControlRecord.Type outcome) throws IOException {
        append(TransactionTwin.marker(producerId, (short) 1, outcome, 0), AppendOrigin.BUMPED_MARKER);
    }

    private void append(ByteBuffer batch, AppendOrigin origin) throws IOException {
        assertThat(fixture.log().append(batch, 0, origin)).isInstanceOf(AppendOutcome.Appended.class);
    }
}
