package io.millrace.server.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.TopicId;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaMetadataLogTest {
    @TempDir
    private Path home = Path.of("");

    private Path log = Path.of("");

    @BeforeEach
    void makeDirectory() throws IOException {
        log = Files.createDirectory(home.resolve("__cluster_metadata-0"));
    }

    @Test
    void replaysTheLatestSnapshotAndWhatFollowsIt() throws Exception {
        write("00000000000000000002-0000000001.checkpoint", 0, topic("old", 1), config("old", "retention.ms", "1"));
        write(
                "00000000000000000010-0000000001.checkpoint",
                0,
                topic("orders", 2),
                config("orders", "retention.ms", "-1"),
                config("orders", "cleanup.policy", "compact"));
        write("00000000000000000000.log", 5, config("orders", "segment.bytes", "7"));
        write(
                "00000000000000000010.log",
                10,
                config("orders", "cleanup.policy", null),
                config("orders", "max.message.bytes", "5"));

        assertThat(settings()).isEqualTo(Map.of("orders", Map.of("retention.ms", "-1", "max.message.bytes", "5")));
    }

    @Test
    void aTopicThatWasCreatedAgainHasNoneOfTheOldSettings() throws Exception {
        write(
                "00000000000000000000.log",
                0,
                topic("orders", 1),
                config("orders", "retention.ms", "1"),
                removed(1),
                topic("orders", 2),
                config("orders", "cleanup.policy", "compact"));

        assertThat(settings()).isEqualTo(Map.of("orders", Map.of("cleanup.policy", "compact")));
    }

    @Test
    void stopsAtATornEnd() throws Exception {
        write("00000000000000000000.log", 0, topic("orders", 1), config("orders", "retention.ms", "1"));
        Path segment = log.resolve("00000000000000000000.log");
        ByteBuffer torn = batch(2, config("orders", "retention.ms", "2"));
        byte[] whole = Files.readAllBytes(segment);
        for (int length = 0; length < torn.remaining(); length++) {
            Files.write(
                    segment,
                    ByteBuffer.allocate(whole.length + length)
                            .put(whole)
                            .put(torn.slice(0, length))
                            .array());

            assertThat(settings()).as("cut at %d", length).isEqualTo(Map.of("orders", Map.of("retention.ms", "1")));
        }
    }

    @Test
    void refusesDamageBehindWhichTheLogGoesOn() throws Exception {
        Path segment = log.resolve("00000000000000000000.log");
        byte[] before = bytes(batch(0, topic("orders", 1)));
        byte[] first = bytes(batch(1, topic("bills", 2)));
        byte[] last = bytes(batch(2, config("orders", "retention.ms", "2")));
        // The checksum stands at 17 and leaves out what is before it; the length at 8 leads elsewhere when it is
        // damaged.
        int[] places = IntStream.concat(IntStream.range(8, 12), IntStream.range(17, first.length))
                .toArray();
        for (int place : places) {
            byte[] damaged = ByteBuffer.allocate(before.length + first.length + last.length)
                    .put(before)
                    .put(first)
                    .put(last)
                    .array();
            damaged[before.length + place] ^= 1;
            Files.write(segment, damaged);

            assertThatThrownBy(this::settings)
                    .as("at %d", place)
                    .isInstanceOf(CorruptRecordException.class)
                    .hasMessageContainingAll("00000000000000000000.log", "corrupt before offset 2");
        }
    }

    private static byte[] bytes(ByteBuffer batch) {
        byte[] bytes = new byte[batch.remaining()];
        batch.duplicate().get(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(strings = {"00000000000000000010-0000000001.checkpoint", "00000000000000000000.log"})
    void refusesDamageThatNoCrashExplains(String damaged) throws Exception {
        write("00000000000000000010-0000000001.checkpoint", 0, topic("orders", 1));
        write("00000000000000000000.log", 0, config("orders", "retention.ms", "2"));
        write("00000000000000000010.log", 10, config("orders", "retention.ms", "3"));
        byte[] bytes = Files.readAllBytes(log.resolve(damaged));
        bytes[bytes.length - 1] ^= 1;
        Files.write(log.resolve(damaged), bytes);

        assertThatThrownBy(this::settings)
                .isInstanceOf(CorruptRecordException.class)
                .hasMessageContaining(damaged);
    }

    @Test
    void knowsNothingWhereKafkaHadNoMetadataOfItsOwn() throws Exception {
        assertThat(KafkaMetadataLog.find(home.resolve("elsewhere"))).isEmpty();
        assertThat(KafkaMetadataLog.find(home)).isEmpty();
    }

    @Test
    void refusesALogWhoseBeginningIsMissing() throws Exception {
        write("00000000000000000007.log", 7, topic("orders", 1));

        assertThatThrownBy(this::settings)
                .isInstanceOf(CorruptRecordException.class)
                .hasMessageContaining("00000000000000000007.log starts after offset 0");
    }

    @Test
    void saysWhichRecordIsNotUnderstood() throws Exception {
        write("00000000000000000000.log", 0, topic("orders", 1), new byte[] {1, 99, 0, 0});

        assertThatThrownBy(this::settings)
                .isInstanceOf(CorruptRecordException.class)
                .hasMessageContaining("offset 1 of 00000000000000000000.log")
                .hasMessageContaining("record type 99");
    }

    @Test
    void aTransactionCountsOnceItHasEnded() throws Exception {
        write(
                "00000000000000000000.log",
                0,
                new byte[] {1, 23, 0, 0},
                topic("ended", 1),
                new byte[] {1, 24, 0, 0},
                new byte[] {1, 23, 0, 0},
                topic("aborted", 2),
                new byte[] {1, 25, 0, 0},
                new byte[] {1, 23, 0, 0},
                topic("cut", 3));

        assertThat(settings()).containsOnlyKeys("ended");
    }

    @Test
    void learnsWhichTermsBeganHereAndKnowsItsStateBeforehand() throws Exception {
        write("00000000000000000000.log", 0, topic("orders", 1), partition(1, 0, 4), partition(1, 1, 4));
        ClusterImage before = image(5, 5);
        KafkaMetadataLog metadata = KafkaMetadataLog.find(home).orElseThrow();

        KafkaLeaderEpochWriter terms = KafkaLeaderEpochWriter.between(
                        metadata, Set.of(new TopicId(1, 1)), before, image(7, 5))
                .orElseThrow();
        terms.write();

        assertThat(metadata.fingerprint()).isEqualTo(terms.stateAfter());
        assertThat(metadata.read().topics().get(0).partitions())
                .extracting(PartitionRegistration::leaderEpoch)
                .containsExactly(6, 4);
        assertThat(KafkaLeaderEpochWriter.between(metadata, Set.of(new TopicId(1, 1)), before, before))
                .isEmpty();
    }

    private static ClusterImage image(int... epochs) {
        List<PartitionRegistration> partitions = IntStream.range(0, epochs.length)
                .mapToObj(number -> new PartitionRegistration(number, 1, epochs[number], 0, List.of(1), List.of(1)))
                .toList();
        return ClusterState.empty(1)
                .apply(List.of(
                        new TopicCreated(new TopicRegistration(new TopicId(1, 1), "orders", Map.of(), partitions))))
                .image();
    }

    private static byte[] partition(int topic, int number, int epoch) {
        var record = record(3);
        record.writeBytes(ByteBuffer.allocate(20)
                .putInt(number)
                .putLong(topic)
                .putLong(topic)
                .array());
        record.writeBytes(new byte[] {2, 0, 0, 0, 1, 2, 0, 0, 0, 1, 1, 1});
        record.writeBytes(
                ByteBuffer.allocate(12).putInt(1).putInt(epoch).putInt(0).array());
        record.write(0);
        return record.toByteArray();
    }

    private Map<String, Map<String, String>> settings() throws Exception {
        return KafkaMetadataLog.find(home).orElseThrow().read().topics().stream()
                .collect(Collectors.toMap(TopicRegistration::name, TopicRegistration::overrides));
    }

    private void write(String file, long baseOffset, byte[]... values) throws IOException {
        ByteBuffer batch = batch(baseOffset, values);
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        Files.write(log.resolve(file), bytes);
    }

    private static ByteBuffer batch(long baseOffset, byte[]... values) {
        RecordBatchBuilder batch = RecordBatchBuilder.uncompressed().baseOffset(baseOffset);
        for (byte[] value : values) {
            batch.append(1, null, ByteBuffer.wrap(value));
        }
        return batch.build();
    }

    private static byte[] topic(String name, int id) {
        var record = record(2);
        text(record, name);
        record.writeBytes(ByteBuffer.allocate(16).putLong(id).putLong(id).array());
        record.write(0);
        return record.toByteArray();
    }

    private static byte[] removed(int id) {
        var record = record(9);
        record.writeBytes(ByteBuffer.allocate(16).putLong(id).putLong(id).array());
        record.write(0);
        return record.toByteArray();
    }

    private static byte[] config(String topic, String key, @Nullable String value) {
        var record = record(4);
        record.write(2);
        text(record, topic);
        text(record, key);
        if (value == null) {
            record.write(0);
        } else {
            text(record, value);
        }
        record.write(0);
        return record.toByteArray();
    }

    private static ByteArrayOutputStream record(int kind) {
        var record = new ByteArrayOutputStream();
        record.write(1);
        record.write(kind);
        record.write(0);
        return record;
    }

    private static void text(ByteArrayOutputStream record, String text) {
        record.write(text.length() + 1);
        record.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}
