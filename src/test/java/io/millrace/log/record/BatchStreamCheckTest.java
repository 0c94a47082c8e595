package io.millrace.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class BatchStreamCheckTest {
    private final List<Integer> boundaries = new ArrayList<>(List.of(0));
    private final byte[] batches = batches();

    private byte[] batches() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int valueBytes : List.of(0, 200, 7)) {
            ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[valueBytes]))
                    .buffer();
            all.write(batch.array(), batch.arrayOffset() + batch.position(), batch.remaining());
            boundaries.add(all.size());
        }
        return all.toByteArray();
    }

    private static boolean isValid(byte[] bytes, int pieceBytes) {
        BatchStreamCheck check = new BatchStreamCheck();
        for (int at = 0; at < bytes.length; at += pieceBytes) {
            check.update(Arrays.copyOfRange(bytes, at, at + pieceBytes), Math.min(pieceBytes, bytes.length - at));
        }
        return check.isValid();
    }

    @Test
    void acceptsOnlyWholeBatchesHoweverTheyAreSplit() {
        for (int length = 0; length <= batches.length; length++) {
            for (int pieceBytes : List.of(1, 13, RecordBatch.HEADER_BYTES, 1_000)) {
                assertThat(isValid(Arrays.copyOf(batches, length), pieceBytes))
                        .as("%s bytes in pieces of %s", length, pieceBytes)
                        .isEqualTo(boundaries.contains(length));
            }
        }
    }

    @Test
    void rejectsAFlippedBitInALengthAChecksumOrTheBytesThatItCovers() {
        for (int batch = 0; batch < boundaries.size() - 1; batch++) {
            int start = boundaries.get(batch);
            for (int at = start + RecordBatch.LENGTH_AT; at < boundaries.get(batch + 1); at++) {
                boolean covered = at - start < RecordBatch.LEADER_EPOCH_AT || at - start > RecordBatch.MAGIC_AT;
                for (int bit = 0; bit < Byte.SIZE && covered; bit++) {
                    byte[] damaged = batches.clone();
                    damaged[at] ^= (byte) (1 << bit);

                    assertThat(isValid(damaged, 50))
                            .as("bit %s of byte %s", bit, at)
                            .isFalse();
                }
            }
        }
    }
}
