package io.millrace.log.recovery;

import io.millrace.common.KeptLog;
import io.millrace.common.PartitionId;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.segment.BatchCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Describes the closed log of a deleted topic from its files, without recovering it. Stateless. */
public final class KeptLogScan {
    private KeptLogScan() {}

    /** The result is not intact, because the files cannot prove that. Its high watermark and its transactions are unknown. */
    public static KeptLog read(FileOpener opener, Path directory, PartitionId partition) throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(directory)) {
            names = files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.endsWith(LogFiles.DELETED))
                    .toList();
        }
        // Any file counts, because the first segment may be missing or in the middle of a compaction.
        long startOffset = names.stream()
                .flatMapToLong(name -> LogFiles.offsetOf(name).stream())
                .min()
                .orElse(0);
        long endOffset = startOffset;
        int lastEpoch = -1;
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW_BYTES);
        Iterator<Long> newestFirst =
                MissingSegments.baseOffsets(names, LogFiles.RECORDS).descendingIterator();
        while (lastEpoch < 0 && newestFirst.hasNext()) {
            Path file = LogFiles.of(directory, newestFirst.next(), LogFiles.RECORDS);
            SegmentEnd end = SegmentEnd.read(opener, file, (int) Math.min(Files.size(file), Integer.MAX_VALUE), window);
            endOffset = Math.max(endOffset, end.endOffset());
            lastEpoch = end.lastEpoch();
        }
        return new KeptLog(partition, startOffset, endOffset, 0, lastEpoch, LogFiles.recordBytes(directory), -1, false);
    }
}
