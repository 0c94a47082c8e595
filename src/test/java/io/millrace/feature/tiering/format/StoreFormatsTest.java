package io.millrace.feature.tiering.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.tiering.format.SegmentFooter.Chunk;
import io.millrace.metadata.RemoteLogRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What is written to a bucket must open in every later version. */
class StoreFormatsTest {
    private static final Manifest LIST = new Manifest(
            List.of(
                    new StoredSegment(0, 10, 1, 7, 1_000, 50, 99, 1, false),
                    new StoredSegment(10, 30, 2, 8, 2_000, 60, 98, 1, true)),
            List.of("old"));
    private static final SegmentFooter TAIL = new SegmentFooter(
            List.of(new Chunk(10, 0, 1_500, 97, OptionalInt.of(5)), new Chunk(20, 1_500, 500, 98, OptionalInt.of(-6))),
            List.of(new AbortedTransaction(3, 11, 15, 16)),
            OptionalLong.of(8));

    private static final LogBackup BACKUP =
            LogBackup.EMPTY.with(new LogBackup.Part(10, 20, 3, 9, 800, OptionalInt.of(4)));

    /** Written by version 1; never to be changed. */
    private static final String BACKUP_1 = "4d52544201" + "00000001" + "000000000000000a" + "0000000000000014"
            + "00000003" + "0000000000000009" + "00000320";

    /** The same. */
    private static final String LIST_1 = "4d52544d01" + "00000002"
            + "0000000000000000000000000000000a00000001000000000000000700000000000003e800000032000000000000006300000001"
            + "00"
            + "000000000000000a000000000000001e00000002000000000000000800000000000007d00000003c000000000000006200"
            + "00000101" + "0000000100036f6c64";

    /** The same, before objects had checksums of their own. */
    private static final String TAIL_1 = "4d52545301" + "00000001" + "000000000000000a" + "0000000000000000"
            + "000005dc" + "0000000000000061" + "00000000";

    @Test
    void bundlesAndIndexesKeepTheirBytes() throws Exception {
        PartitionId key = new PartitionId(new TopicId(1, 2), 3);
        String keyHex = "0000000000000001" + "0000000000000002" + "00000003";
        BackupBundle bundle = new BackupBundle(7, List.of(new BackupBundle.Slice(key, 10, 20, new byte[] {9})));
        BackupIndex index = new BackupIndex(
                List.of(new BackupIndex.Bundle(7, 8, 62)),
                Map.of(key, BackupIndex.Entry.empty(4).with(7, bundle.slices().get(0))));

        assertThat(bundle.toBytes())
                .isEqualTo(framed("4d52545501" + "0000000000000007" + "00000001" + keyHex + "000000000000000a"
                        + "0000000000000014" + "00000001" + "09"));
        assertThat(index.toBytes())
                .isEqualTo(framed("4d52545801" + "00000001" + "0000000000000007" + "0000000000000008" + "0000003e"
                        + "00000001" + keyHex + "00000004" + "0000000000000007" + "0000000000000007"
                        + "0000000000000014" + "0000000000000001"));
        assertThat(BackupIndex.of(index.toBytes())).isEqualTo(index);
    }

    @Test
    void readsWhatWasWrittenWithoutChecksums() throws UnreadableObjectException {
        SegmentFooter tail = SegmentFooter.of(LIST.segments().get(1), framed(TAIL_1));
        LogBackup backup = LogBackup.of(framed(BACKUP_1));

        assertThat(tail.chunks()).containsExactly(new Chunk(10, 0, 1_500, 97, OptionalInt.empty()));
        assertThat(backup.parts()).containsExactly(new LogBackup.Part(10, 20, 3, 9, 800, OptionalInt.empty()));
    }

    private static byte[] framed(String hex) {
        byte[] content = HexFormat.of().parseHex(hex);
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt(ObjectChecksums.of(content, content.length))
                .array();
    }

    @Test
    void takesNoObjectForAnother() {
        assertThatThrownBy(() -> SegmentFooter.of(LIST.segments().get(0), TAIL.toBytes()))
                .hasMessageContaining("different object");
    }

    @Test
    void readsListsOfVersionOne() throws UnreadableObjectException {
        byte[] now = LIST.toBytes();

        assertThat(HexFormat.of().formatHex(now)).startsWith(LIST_1);
        assertThat(Manifest.of(now)).isEqualTo(LIST);
        assertThat(SegmentFooter.of(TAIL.toBytes())).isEqualTo(TAIL);
        assertThat(HexFormat.of().formatHex(BACKUP.toBytes())).startsWith(BACKUP_1);
        assertThat(LogBackup.of(BACKUP.toBytes())).isEqualTo(BACKUP);
    }

    @Test
    void knowsAMarkByTheNameOfItsList() {
        RemoteLogRange mark = new RemoteLogRange(3, 1_700_000_000_000L, -5, 10, 30, 2, 3_110, 2);

        assertThat(ObjectNames.remoteRange(ObjectNames.manifest(mark), 10, 30, 2, 3_110, 2))
                .isEqualTo(mark);
    }

    @Test
    void takesNothingThatIsCutOrChanged() {
        byte[] whole = LIST.toBytes();

        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            byte[] changed = whole.clone();
            changed[length] ^= 4;
            assertThatThrownBy(() -> Manifest.of(cut)).isInstanceOf(UnreadableObjectException.class);
            assertThatThrownBy(() -> Manifest.of(changed)).isInstanceOf(UnreadableObjectException.class);
        }
    }

    @Test
    void knowsEpochsWhereObjectsHaveRecordsOfOne() {
        assertThat(LIST.epochAt(5, 2)).hasValue(1);
        assertThat(LIST.epochAt(10, 2)).hasValue(1);
        assertThat(LIST.epochAt(20, 1)).hasValue(1);
        assertThat(LIST.epochAt(20, 2)).isEmpty();
        assertThat(LIST.epochAt(30, 2)).isEmpty();
    }

    @Test
    void findsObjectsAndChunksByOffsetAndTime() {
        assertThat(LIST.at(9)).contains(LIST.segments().get(0));
        assertThat(LIST.at(10)).contains(LIST.segments().get(1));
        assertThat(LIST.at(30)).isEmpty();
        assertThat(LIST.since(99, 0)).contains(LIST.segments().get(0));
        assertThat(LIST.since(98, 10)).contains(LIST.segments().get(1));
        assertThat(TAIL.at(19)).isEqualTo(TAIL.chunks().get(0));
        assertThat(TAIL.at(25)).isEqualTo(TAIL.chunks().get(1));
        assertThat(TAIL.chunkAfter(19)).contains(TAIL.chunks().get(1));
        assertThat(TAIL.chunkAfter(25)).isEmpty();
        assertThat(TAIL.since(98, 10)).contains(TAIL.chunks().get(1));
    }
}
