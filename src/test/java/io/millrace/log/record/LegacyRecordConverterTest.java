package io.millrace.log.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.OldFormats;
import io.millrace.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records of the formats 0 and 1 against what kafka-clients read in them. */
class LegacyRecordConverterTest {
    @RepeatedTest(50)
    void keepsOffsetsTimestampsKeysAndValues(RepetitionInfo repetition) throws Exception {
        Random random = Seeds.random("OldFormatUpgradeTest", repetition.getCurrentRepetition());
        OldFormats old = new OldFormats(random, random.nextInt(3) * 1_000L, 1_400_000_000_000L);
        boolean compacted = random.nextBoolean();
        for (int sets = 1 + random.nextInt(12); sets > 0; sets--) {
            old.append(random.nextInt(2), compacted);
        }

        byte[] upgraded = upgrade(old.bytes());

        assertThat(contentOf(upgraded)).isEqualTo(contentOf(old.bytes()));
        assertThat(MemoryRecords.readableRecords(ByteBuffer.wrap(upgraded)).batches())
                .allSatisfy(RecordBatch::ensureValid)
                .allMatch(batch -> batch.magic() == 2);
    }

    @Test
    void gathersSingleRecordsInBatches() throws Exception {
        OldFormats old =
                new OldFormats(new Random(1), 0, 1_400_000_000_000L).append(0, CompressionType.NONE, 500, false);

        byte[] upgraded = upgrade(old.bytes());

        assertThat(upgraded.length).isLessThan(old.bytes().length);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void refusesAnEntryWithAnyByteTurned(int magic) {
        byte[] entry = new OldFormats(new Random(magic), 5, 1_400_000_000_000L)
                .append(magic, CompressionType.GZIP, 3, false)
                .bytes();
        for (int at = 12; at < entry.length; at++) {
            byte[] turned = entry.clone();
            turned[at] ^= 0x55;

            assertThatThrownBy(() -> LegacyRecordReader.open(ByteBuffer.wrap(turned)))
                    .isInstanceOf(CorruptRecordException.class);
        }
    }

    private static byte[] upgrade(byte[] old) throws Exception {
        ByteArrayOutputStream upgraded = new ByteArrayOutputStream();
        LegacyRecordConverter upgrade = new LegacyRecordConverter(
                batch -> upgraded.write(batch.array(), batch.arrayOffset(), batch.remaining()));
        ByteBuffer bytes = ByteBuffer.wrap(old);
        for (int at = 0; at < old.length; ) {
            int sizeBytes =
                    LegacyRecordReader.sizeOf(bytes, at, old.length - at).orElseThrow();
            upgrade.add(bytes.slice(at, sizeBytes), -1);
            at += sizeBytes;
        }
        upgrade.finish();
        return upgraded.toByteArray();
    }

    private static List<String> contentOf(byte[] records) {
        List<String> content = new ArrayList<>();
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(records)).batches()) {
            for (Record record : batch) {
                content.add(record.offset() + " " + record.timestamp() + " "
                        + (batch.timestampType().id == 1 ? "appended " : "") + textOf(record.key()) + " "
                        + textOf(record.value()));
            }
        }
        return content;
    }

    private static String textOf(ByteBuffer field) {
        return field == null ? "null" : "'" + java.nio.charset.StandardCharsets.ISO_8859_1.decode(field) + "'";
    }
}
