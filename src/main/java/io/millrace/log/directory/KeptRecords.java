package io.millrace.log.directory;

import io.millrace.common.KeptLog;
import io.millrace.common.RecordAmount;
import io.millrace.log.RecordCounter;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.LogFiles;
import io.millrace.log.segment.BatchCursor;
import io.millrace.log.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Counts the committed records in the closed log of a deleted topic. Stateless; blocks on disk I/O. */
final class KeptRecords {
    private KeptRecords() {}

    static RecordAmount count(KeptLogs.Entry entry, FileOpener opener, long budgetBytes) {
        KeptLog log = entry.log();
        ByteBuffer window = ByteBuffer.allocate(BatchCursor.LOOKUP_WINDOW_BYTES);
        RecordCounter counter = new RecordCounter(log.startOffset(), log.endOffset(), Long.MAX_VALUE, budgetBytes);
        RecordAmount amount = counter.count(entry.directory(), _ -> {
            for (Path segment : LogFiles.segmentsFrom(entry.directory(), log.startOffset())) {
                if (counter.needsMore()) {
                    add(counter, new SegmentFile(opener, segment, (int) Files.size(segment)), window);
                }
            }
        });
        // The deletion may have come between a commit and its marker, and only the coordinator knows.
        return counter.hasUndecided() ? new RecordAmount(amount.records(), amount.bytes(), true) : amount;
    }

    private static void add(RecordCounter counter, SegmentFile file, ByteBuffer window) throws IOException {
        try {
            counter.add(new BatchCursor(file, 0, file.sizeBytes(), window));
        } finally {
            file.release();
        }
    }
}
