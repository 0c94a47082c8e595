package io.millrace.feature.queues.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.log.record.Compression;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeadLetterBatchBuilderTest {
    private static final DeadLetterMetadata OBITUARY = new DeadLetterMetadata(
            "billing",
            new TopicPartition("orders", 3),
            new TopicId(1, 2),
            DeadLetterReason.REJECTED,
            2,
            "app@10.0.0.1",
            "no amount",
            1);

    private record Letter(Optional<ByteBuffer> value, DeadLetterHeaders.Parsed says) {}

    private static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Letters of records with these values, whose only header is {@code trace}. */
    private static List<Letter> letters(int maxBytes, boolean copies, Compression compression, ByteBuffer... values)
            throws CorruptRecordException {
        return letters(maxBytes, copies, compression, List.of(new RecordHeader("trace", utf8("a"))), values);
    }

    private static List<Letter> letters(
            int maxBytes, boolean copies, Compression compression, List<RecordHeader> headers, ByteBuffer... values)
            throws CorruptRecordException {
        RecordBatchBuilder source = new RecordBatchBuilder(compression, Compression.DEFAULT_LEVEL).baseOffset(40);
        for (ByteBuffer value : values) {
            source.append(1_000, utf8("k"), value, headers);
        }
        DeadLetterBatchBuilder letters = new DeadLetterBatchBuilder(OBITUARY, copies, maxBytes, 5_000);
        try (RecordReader record = RecordReader.open(new RecordBatch().wrap(source.build(), 0))) {
            while (record.next()) {
                letters.add(record, compression);
            }
        }
        List<Letter> read = new ArrayList<>();
        for (ByteBuffer batch : letters.end()) {
            assertThat(batch.remaining()).isLessThanOrEqualTo(maxBytes);
            try (RecordReader letter = RecordReader.open(new RecordBatch().wrap(batch, 0))) {
                while (letter.next()) {
                    read.add(new Letter(
                            Optional.ofNullable(letter.value()),
                            DeadLetterHeaders.read(letter.headers()).orElseThrow()));
                }
            }
        }
        return read;
    }

    @Test
    void sayWhatTheyWereMadeWith() throws CorruptRecordException {
        DeadLetterHeaders.Parsed says =
                letters(1 << 20, true, Compression.NONE, utf8("v")).get(0).says();

        assertThat(says.originalHeaders()).extracting(RecordHeader::key).containsExactly("trace");
        assertThat(says.source()).isEqualTo(OBITUARY.source());
        assertThat(says.offset()).isEqualTo(40);
        assertThat(says.groupId()).isEqualTo("billing");
        assertThat(says.deliveries()).isEqualTo(2);
        assertThat(says.reason()).isEqualTo("rejected");
        assertThat(says.error()).isEqualTo("no amount");
        assertThat(says.member()).isEqualTo("app@10.0.0.1");
        assertThat(says.timestampMs()).isEqualTo(1_000);
        assertThat(says.redrives()).isEqualTo(1);
    }

    @Test
    void fillBatchesThatTheirTopicTakes() throws CorruptRecordException {
        ByteBuffer[] values = new ByteBuffer[50];
        Arrays.setAll(values, i -> ByteBuffer.wrap(new byte[3_000]));

        assertThat(letters(20_000, true, Compression.NONE, values)).hasSize(50);
    }

    /** One that fitted into its own topic may not fit here; what becomes of it must still be known. */
    @Test
    void leaveOutWhatIsTooLargeAndSaySo() throws CorruptRecordException {
        byte[] noise = new byte[30_000];
        new Random(1).nextBytes(noise);

        List<Letter> letters = letters(
                20_000,
                true,
                Compression.GZIP,
                utf8("small"),
                ByteBuffer.wrap(noise),
                ByteBuffer.wrap(new byte[30_000]));

        assertThat(letters).extracting(letter -> letter.value().isPresent()).containsExactly(true, false, true);
        assertThat(letters.get(1).says().error())
                .contains("max.message.bytes is 20000")
                .endsWith("no amount");
        assertThat(letters.get(1).says().offset()).isEqualTo(41);
    }

    /** A value without its headers could be redriven as a copy, which would drop them. */
    @Test
    void omitAllContentOfARecordWithTooManyHeadersAndStateTheLimit() throws CorruptRecordException {
        int limit = (int) RecordReader.MAX_DECODED_HEADERS - 100;
        List<RecordHeader> headers = Collections.nCopies(limit + 1, new RecordHeader("", null));

        Letter letter =
                letters(8 << 20, true, Compression.NONE, headers, utf8("v")).get(0);

        assertThat(letter.value()).isEmpty();
        assertThat(letter.says().originalHeaders()).isEmpty();
        assertThat(letter.says().offset()).isEqualTo(40);
        assertThat(letter.says().error())
                .contains(Integer.toString(limit + 1), "allows " + limit)
                .endsWith("no amount");
    }

    @Test
    void onlySayWhereTheRecordIsWhenNobodyWantsCopies() throws CorruptRecordException {
        Letter letter = letters(1 << 20, false, Compression.NONE, utf8("v")).get(0);

        assertThat(letter.value()).isEmpty();
        assertThat(letter.says().originalHeaders()).isEmpty();
        assertThat(letter.says().offset()).isEqualTo(40);
    }

    @Test
    void ofLettersAreReadAsTheyDiedLast() {
        List<RecordHeader> first = DeadLetterHeaders.write(List.of(new RecordHeader("own", null)), OBITUARY, 7, 1);
        DeadLetterMetadata again = new DeadLetterMetadata(
                "auditors",
                new TopicPartition("dlq.orders", 0),
                new TopicId(3, 4),
                DeadLetterReason.DELIVERY_LIMIT,
                5,
                "",
                "",
                0);

        DeadLetterHeaders.Parsed says = DeadLetterHeaders.read(DeadLetterHeaders.write(first, again, 9, 2))
                .orElseThrow();

        assertThat(says.groupId()).isEqualTo("auditors");
        assertThat(says.offset()).isEqualTo(9);
        assertThat(says.error()).isEmpty();
        assertThat(says.originalHeaders()).isEqualTo(first);
        assertThat(DeadLetterHeaders.read(List.of(new RecordHeader("own", null))))
                .isEmpty();
    }
}
