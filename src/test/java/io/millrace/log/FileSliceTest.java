package io.millrace.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.TopicConfig;
import io.millrace.log.file.LogFiles;
import io.millrace.log.record.RecordSlice;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSliceTest {
    @Test
    void tellsWhereItsBytesAreInTheFile(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            fixture.append(10);
            fixture.append(10);
            try (RecordSlice slice = fixture.slice(10, 1 << 20)) {
                ByteBuffer inFile = ByteBuffer.allocate(slice.sizeBytes());

                slice.channel().read(inFile, slice.position());

                assertThat(slice.position()).isPositive();
                assertThat(inFile.flip()).isEqualTo(RecordSlice.copyOf(slice));
            }
        }
    }

    @Test
    void aSliceOfATruncatedFileSaysWhichFileIsTooShort(@TempDir Path directory) throws IOException {
        try (LogFixture fixture = new LogFixture(directory, TopicConfig.defaults())) {
            fixture.append(10);
            fixture.append(10);
            try (RecordSlice slice = fixture.slice(0, 1 << 20)) {
                int left = slice.sizeBytes() / 2;
                cut(fixture.log().directory(), left);

                assertThatThrownBy(() -> slice.read(ByteBuffer.allocate(10), left))
                        .isInstanceOf(EOFException.class)
                        .hasMessageContaining(LogFiles.of(fixture.log().directory(), 0, LogFiles.RECORDS)
                                + " ends before byte " + left);
            }
        }
    }

    private static void cut(Path partition, int sizeBytes) throws IOException {
        Path records = LogFiles.of(partition, 0, LogFiles.RECORDS);
        try (FileChannel file = FileChannel.open(records, StandardOpenOption.WRITE)) {
            file.truncate(sizeBytes);
        }
    }
}
