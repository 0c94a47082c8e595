package io.millrace.feature.mirror.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.FileOpener;
import io.millrace.log.producer.AppendOrigin;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DivergentTailBackupTest {
    @Test
    void savesTheRecordsFromTheTruncationOffsetToAFile(@TempDir Path dir) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("log.dirs", dir.toString());
        try (LogManager logs =
                LogManager.open(config, topic -> TopicConfig.defaults(), SystemClock.INSTANCE, FileOpener.SYSTEM)) {
            PartitionLog log = logs.create(new TopicPartition("orders", 0), new TopicId(1, 2), TopicConfig.defaults());
            for (int count = 0; count < 3; count++) {
                log.append(batch(), 0, AppendOrigin.CLIENT);
            }

            assertThat(DivergentTailBackup.INSTANCE.beforeTruncation(log, 1)).isEmpty();
        }

        byte[] saved = Files.readAllBytes(dir.resolve("orders-0").resolve("unmirrored-1.log"));
        assertThat(saved).hasSize(2 * batch().remaining());
        assertThat(new RecordBatch().wrap(ByteBuffer.wrap(saved), 0).baseOffset())
                .isEqualTo(1);
    }

    private static ByteBuffer batch() {
        return RecordBatchBuilder.uncompressed()
                .append(1, null, ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .build();
    }
}
