package io.millrace.cli.records.dump;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.cli.terminal.DisplayFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One line of the output of {@code dump-log}, as text or as a JSON object. */
sealed interface DumpEntry {
    String line();

    /** Names the kind of entry in JSON, so renaming a record changes the output. */
    @JsonProperty
    default String type() {
        return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "_").toLowerCase(Locale.ROOT);
    }

    record File(String path) implements DumpEntry {
        @Override
        public String line() {
            return path;
        }
    }

    record Text(String text) implements DumpEntry {
        @Override
        public String line() {
            return "  " + text;
        }
    }

    record Unrecognized(long sizeBytes) implements DumpEntry {
        @Override
        public String line() {
            return "  (unrecognized file type; " + DisplayFormat.count(sizeBytes, "byte") + ")";
        }
    }

    record Corruption(@Nullable Long position, String message) implements DumpEntry {
        @Override
        public String line() {
            return "  CORRUPT" + (position == null ? "" : " at position " + position) + ": " + message;
        }
    }

    record Batch(
            long baseOffset,
            long lastOffset,
            long position,
            int sizeBytes,
            int records,
            int leaderEpoch,
            long maxTimestampMs,
            boolean logAppendTime,
            String compression,
            long producerId,
            int producerEpoch,
            int baseSequence,
            boolean transactional,
            boolean control)
            implements DumpEntry {
        @Override
        public String line() {
            return "  offsets " + baseOffset + "-" + lastOffset + " position " + position + " size " + sizeBytes
                    + " records " + records + " epoch " + leaderEpoch + " timestamp " + maxTimestampMs
                    + (logAppendTime ? " (append time) " : " ") + compression + " producer " + producerId + " epoch "
                    + producerEpoch + " sequence " + baseSequence + (transactional ? " transactional" : "")
                    + (control ? " control" : "");
        }
    }

    record LegacyBatch(
            long baseOffset,
            long lastOffset,
            long position,
            int sizeBytes,
            int records,
            int magic,
            boolean logAppendTime,
            String compression)
            implements DumpEntry {
        @Override
        public String line() {
            return "  offsets " + baseOffset + "-" + lastOffset + " position " + position + " size " + sizeBytes
                    + " records " + records + " format " + magic + (logAppendTime ? " (append time) " : " ")
                    + compression;
        }
    }

    record LogRecord(
            long offset,
            long timestampMs,
            List<Header> headers,
            @Nullable String key,
            @Nullable String value) implements DumpEntry {
        @Override
        public String line() {
            String pairs = headers.stream()
                    .map(header -> header.name() + "=" + header.value())
                    .collect(Collectors.joining(","));
            return "    " + offset + " timestamp " + timestampMs + (headers.isEmpty() ? "" : " headers " + pairs)
                    + " key " + key + " value " + value;
        }
    }

    record Header(String name, @Nullable String value) {}

    record SegmentEnd(long completeBytes, long sizeBytes, long preallocatedBytes) implements DumpEntry {
        @Override
        public String line() {
            return "  " + completeBytes + " of " + sizeBytes + " bytes are complete batches"
                    + (preallocatedBytes == 0 ? "" : ", the rest is preallocated");
        }
    }

    record Preallocated(long sizeBytes) implements DumpEntry {
        @Override
        public String line() {
            return "  (" + sizeBytes + " preallocated bytes follow)";
        }
    }

    record OffsetIndex(long offset, int position) implements DumpEntry {
        @Override
        public String line() {
            return "  offset " + offset + " position " + position;
        }
    }

    record TimeIndex(long timestampMs, long offset) implements DumpEntry {
        @Override
        public String line() {
            return "  timestamp " + timestampMs + " offset " + offset;
        }
    }

    record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset)
            implements DumpEntry {
        @Override
        public String line() {
            return "  aborted producer " + producerId + " offsets " + firstOffset + "-" + lastOffset
                    + " last stable offset " + lastStableOffset;
        }
    }

    record Snapshot(int version, int producers) implements DumpEntry {
        @Override
        public String line() {
            return "  version " + version + ", " + DisplayFormat.count(producers, "producer");
        }
    }

    record Producer(
            long producerId,
            int producerEpoch,
            int lastSequence,
            long lastOffset,
            int offsetDelta,
            long timestampMs,
            int coordinatorEpoch,
            long transactionFirstOffset)
            implements DumpEntry {
        @Override
        public String line() {
            return "  producer " + producerId + " epoch " + producerEpoch + " last sequence " + lastSequence
                    + " last offset " + lastOffset + " offset delta " + offsetDelta + " timestamp " + timestampMs
                    + " coordinator epoch " + coordinatorEpoch + " open transaction from " + transactionFirstOffset;
        }
    }
}
