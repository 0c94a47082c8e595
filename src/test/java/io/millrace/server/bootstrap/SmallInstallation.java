package io.millrace.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.millrace.common.file.LastCompletion;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/** A standalone broker in this process, with the log directories {@code a} and {@code b} and segments of a few records. Owned by one test. */
final class SmallInstallation implements AutoCloseable {
    static final String TOPIC = "orders";

    /** No log in these tests starts later. */
    private static final int MAX_START_OFFSET = 32;

    final Path a;
    final Path b;
    private long cleanerBackoffMs = 15_000;
    private long timestampMs;
    private long startedMs;
    private List<Path> logDirs = List.of();
    private @Nullable HttpNode node;
    private @Nullable WireClient wire;

    SmallInstallation(Path home) {
        a = home.resolve("a");
        b = home.resolve("b");
    }

    /** Makes the cleaner run without delay from the next start on. */
    void compactEagerly() {
        cleanerBackoffMs = 20;
    }

    /** Starts the broker on both directories, after stopping it if it runs. */
    void start() throws IOException {
        start(a, b);
    }

    void start(Path... directories) throws IOException {
        close();
        startedMs = System.currentTimeMillis();
        logDirs = List.of(directories);
        HttpNode started = HttpNode.start(
                a,
                "log.dirs",
                Stream.of(directories).map(Path::toString).collect(Collectors.joining(",")),
                "log.segment.bytes",
                "300",
                "log.index.size.max.bytes",
                "4096",
                "log.wal.bytes",
                "1048576",
                "log.cleaner.backoff.ms",
                Long.toString(cleanerBackoffMs),
                "num.network.threads",
                "1",
                "partition.instances",
                "1");
        node = started;
        wire = new WireClient(Integer.parseInt(
                started.bootstrap().substring(started.bootstrap().lastIndexOf(':') + 1)));
    }

    /** Waits for the scan that follows each start. It logs the sealed segments that do not match their indexes. */
    void awaitCorruptionScan() {
        Await.until(
                "the corruption scan has completed",
                () -> logDirs.stream()
                        .map(directory -> new LastCompletion(directory.resolve("millrace-corruption-scan")))
                        .anyMatch(scan -> scan.completedMs() >= startedMs));
    }

    HttpProbe http() {
        return HttpProbe.unvalidated(Objects.requireNonNull(node).http().uri().toString());
    }

    String bootstrap() {
        return Objects.requireNonNull(node).bootstrap();
    }

    /** Returns the directory of a partition, in whichever log directory has it. */
    Path directoryOf(String partition) {
        return Files.exists(a.resolve(partition)) ? a.resolve(partition) : b.resolve(partition);
    }

    /** Returns the offset of the acknowledged record, or empty if it was rejected. */
    OptionalLong produce(String topic, int partition, String value) {
        return produce(topic, partition, null, value);
    }

    /** Each record has its own timestamp, because nothing else tells a segment from another with the same offsets. */
    OptionalLong produce(String topic, int partition, @Nullable String key, String value) {
        timestampMs = Math.max(timestampMs + 1, System.currentTimeMillis());
        return produce(
                topic,
                partition,
                MemoryRecords.withRecords(
                        Compression.NONE,
                        new SimpleRecord(
                                timestampMs,
                                key == null ? null : key.getBytes(StandardCharsets.UTF_8),
                                value.getBytes(StandardCharsets.UTF_8))));
    }

    OptionalLong produce(String topic, int partition, MemoryRecords records) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(records))));
        ProduceResponseData response =
                (ProduceResponseData) Objects.requireNonNull(wire).ask(ApiKeys.PRODUCE, 9, request);
        ProduceResponseData.PartitionProduceResponse result =
                response.responses().iterator().next().partitionResponses().get(0);
        return result.errorCode() == 0 ? OptionalLong.of(result.baseOffset()) : OptionalLong.empty();
    }

    /** Returns the values that a consumer gets when it tries every offset. A partition that is offline has none. */
    List<String> read(String topic, int partition) {
        Map<Long, String> values = new TreeMap<>();
        long end = 1;
        for (long offset = 0; offset < end; offset++) {
            if (!values.containsKey(offset)) {
                FetchResponseData.PartitionData fetched = fetch(topic, partition, offset);
                end = Math.max(
                        end,
                        fetched.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                                ? MAX_START_OFFSET
                                : fetched.highWatermark());
                for (Record record : FetchResponse.recordsOrFail(fetched).records()) {
                    values.put(
                            record.offset(),
                            StandardCharsets.UTF_8.decode(record.value()).toString());
                }
            }
        }
        return List.copyOf(values.values());
    }

    private FetchResponseData.PartitionData fetch(String topic, int partition, long offset) {
        FetchRequestData request = new FetchRequestData()
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                .setPartition(partition)
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(1 << 20)))));
        return ((FetchResponseData) Objects.requireNonNull(wire).ask(ApiKeys.FETCH, 11, request))
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    /** Runs {@code partition elect --unclean}. */
    void acceptLoss() throws IOException, InterruptedException {
        run(0, "partition", "elect", "--unclean", "--yes", "-b", bootstrap());
    }

    /** Runs a command, checks its exit code, and returns all that it printed. */
    static String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        try (ChildProcess command = InProcessCommand.run(arguments)) {
            assertThat(command.awaitExit(Await.PATIENCE)).as(command::story).isEqualTo(exitCode);
            return command.stdout() + command.stderr();
        }
    }

    /** Copies a file or a directory. */
    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    /** Copies the files of a running broker as they were at one moment, which is what a kill leaves. */
    static void copyAtOnce(Path from, Path to) {
        Await.untilAsserted(
                "no file changes during the copy",
                () -> assertThatCode(() -> {
                            if (Files.exists(to)) {
                                delete(to);
                            }
                            copy(from, to);
                            assertThat(List.copyOf(contentsOf(to).values())
                                            .equals(List.copyOf(contentsOf(from).values())))
                                    .isTrue();
                        })
                        .doesNotThrowAnyException());
    }

    /** Returns the content of every file, one character per byte. */
    static Map<Path, String> contentsOf(Path directory) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isDirectory(file) ? "" : Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    static void delete(Path path) throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Stops the broker if it runs. */
    @Override
    public void close() {
        if (node != null) {
            Objects.requireNonNull(wire).close();
            HttpNode running = node;
            node = null;
            running.close();
        }
    }
}
