package io.millrace.log.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordReaderTest {
    @ParameterizedTest
    @EnumSource(Compression.class)
    void refusesDamagedRecordsInsteadOfCrashing(Compression compression) {
        Random random = Seeds.random("refusesDamagedRecords " + compression, 0);
        ByteBuffer batch = batchOf(compression, 40);
        int size = batch.limit();
        byte[] sound = bytesOf(batch);
        int refused = 0;

        for (int round = 0; round < 600; round++) {
            byte[] damaged = sound.clone();
            for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
                int at = RecordBatch.HEADER_BYTES + random.nextInt(size - RecordBatch.HEADER_BYTES);
                damaged[at] ^= (byte) (1 << random.nextInt(8));
            }
            refused += readsToTheEnd(damaged) ? 0 : 1;
        }

        assertThat(refused).isPositive();
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void refusesRecordsCutAtAnyByte(Compression compression) {
        ByteBuffer sound = batchOf(compression, 3);

        for (int size = RecordBatch.HEADER_BYTES; size < sound.limit(); size++) {
            byte[] cut = new byte[size];
            sound.get(0, cut);
            ByteBuffer.wrap(cut).putInt(RecordBatch.LENGTH_AT, size - RecordBatch.LOG_OVERHEAD_BYTES);

            // The last bytes of a frame may be its trailer only; the records before them are whole then.
            assertThat(readsToTheEnd(cut) && size < sound.limit() - 12)
                    .as("%s cut at %s of %s", compression, size, sound.limit())
                    .isFalse();
        }
    }

    @Test
    void refusesMoreOrFewerRecordsThanTheHeaderSays() {
        ByteBuffer batch = batchOf(Compression.NONE, 5);

        assertThat(readsToTheEnd(bytesOf(batch.putInt(RecordBatch.RECORD_COUNT_AT, 6))))
                .isFalse();
        assertThat(readsToTheEnd(bytesOf(batch.putInt(RecordBatch.RECORD_COUNT_AT, 4))))
                .isFalse();
    }

    @Test
    void refusesSnappyBlockThatClaimsToUnfoldToTooMuch() {
        // 0xffffff7f: a Snappy block of 268,435,455 bytes in four bytes of input.
        byte[] block = {(byte) 0xff, (byte) 0xff, (byte) 0xff, 0x7f};

        assertThatThrownBy(() -> Compression.SNAPPY.decompress(ByteBuffer.wrap(block)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("invalid uncompressed length");
    }

    @Test
    void readsBareSnappyBlockAsSomeClientsWriteIt() throws Exception {
        byte[] bare = org.xerial.snappy.Snappy.compress("plain words, plain words".getBytes(StandardCharsets.UTF_8));

        byte[] read = Compression.SNAPPY.decompress(ByteBuffer.wrap(bare)).readAllBytes();

        assertThat(read).asString().isEqualTo("plain words, plain words");
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void readsRecordsLargerThanEveryBlock(Compression compression) throws Exception {
        byte[] value = new byte[3 << 20];
        Seeds.random("readsRecordsLarger " + compression, 0).nextBytes(value);
        ByteBuffer written = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL)
                .append(1, null, ByteBuffer.wrap(value))
                .build();

        try (RecordReader reader = RecordReader.open(new RecordBatch().wrap(written, 0))) {
            assertThat(reader.next()).isTrue();
            assertThat(reader.key()).isNull();
            assertThat(reader.value()).isEqualTo(ByteBuffer.wrap(value));
            assertThat(reader.next()).isFalse();
        }
    }

    private static ByteBuffer batchOf(Compression compression, int count) {
        RecordBatchBuilder builder = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL).baseOffset(10);
        for (int index = 0; index < count; index++) {
            builder.append(index, text("key" + index), text("some value, some other value " + index));
        }
        return builder.build();
    }

    private static byte[] bytesOf(ByteBuffer batch) {
        byte[] bytes = new byte[batch.limit()];
        batch.get(0, bytes);
        return bytes;
    }

    private static ByteBuffer text(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    private static boolean readsToTheEnd(byte[] batch) {
        RecordBatch view = new RecordBatch().wrap(ByteBuffer.wrap(batch), 0);
        try (RecordReader reader = RecordReader.open(view)) {
            while (reader.next()) {
                reader.headers();
            }
            return true;
        } catch (CorruptRecordException expected) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 127, 128, 32_768, 200_000, 3_000_000})
    void writesRawSnappyBlockUnlessItIsVeryLarge(int size) throws Exception {
        Random random = Seeds.random("snappy", size);
        byte[] plain = new byte[size];
        random.nextBytes(plain);
        Arrays.fill(plain, size / 10, size / 5, (byte) 1);
        ByteArrayOutputStream written = new ByteArrayOutputStream();

        try (OutputStream out = SnappyCodec.output(written)) {
            for (int at = 0; at < size; at += 1_000) {
                out.write(plain, at, Math.min(1_000, size - at));
            }
        }

        byte[] block = written.toByteArray();
        assertThat(org.xerial.snappy.Snappy.isValidCompressedBuffer(block)).isEqualTo(size < 2 << 20);
        assertThat(new org.xerial.snappy.SnappyInputStream(new ByteArrayInputStream(block)).readAllBytes())
                .isEqualTo(plain);
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void sharesOnlyTheHeadersThatARecordRepeats(Compression compression) throws CorruptRecordException {
        Random random = Seeds.random("repeated headers " + compression, 0);
        List<RecordHeader> choices = List.of(
                new RecordHeader("a", null),
                new RecordHeader("a", text("")),
                new RecordHeader("a", text("1")),
                new RecordHeader("a", text("12")),
                new RecordHeader("", text("a")),
                new RecordHeader("é", text("x".repeat(600))));
        List<List<RecordHeader>> written = Stream.generate(() -> random.ints(random.nextInt(40), 0, choices.size())
                        .mapToObj(choices::get)
                        .toList())
                .limit(200)
                .toList();
        RecordBatchBuilder builder = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL);
        written.forEach(headers -> builder.append(0, null, null, headers));
        RepeatedHeaders repeated = new RepeatedHeaders();
        List<List<RecordHeader>> read = new ArrayList<>();

        try (RecordReader reader = RecordReader.open(new RecordBatch().wrap(builder.build(), 0))) {
            while (reader.next()) {
                read.add(reader.copyHeaders(repeated));
            }
        }

        assertThat(read).isEqualTo(written);
        Set<RecordHeader> objects = Collections.newSetFromMap(new IdentityHashMap<>());
        read.forEach(objects::addAll);
        assertThat(objects).hasSizeLessThan(read.stream().mapToInt(List::size).sum());
    }

    @Test
    void decodesHeaderNamesThatResembleEarlierOnes() throws CorruptRecordException {
        List<String> names = List.of("a-name", "b-name", "", "é-nam", "Ã©-nam", "a-name", "é-nam", "x".repeat(200));
        RecordBatchBuilder builder = RecordBatchBuilder.uncompressed();
        names.forEach(name -> builder.append(0, null, null, List.of(new RecordHeader(name, null))));

        try (RecordReader reader = RecordReader.open(new RecordBatch().wrap(builder.build(), 0))) {
            for (String name : names) {
                assertThat(reader.next()).isTrue();
                assertThat(reader.headers()).containsExactly(new RecordHeader(name, null));
            }
        }
    }
}
