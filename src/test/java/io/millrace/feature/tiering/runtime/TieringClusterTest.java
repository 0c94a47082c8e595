package io.millrace.feature.tiering.runtime;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.ReaderId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.MemoryStore;
import io.millrace.feature.tiering.StoreFault;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.remote.ChunkFiles;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.service.AppendReply;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.partition.service.HostedFetchService;
import io.millrace.partition.service.ReplicaSelector;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.Await;
import io.millrace.testkit.ReplicatedNode;
import io.millrace.testkit.ReplicatedNodes;
import io.millrace.testkit.Schedulers;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.SteadyClock;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes in one process copy a log to a store where things go wrong, while leaders change and are cut off: every record that was
 * acknowledged can be read from the first offset on, at each node that leads.
 */
@Tag("slow")
class TieringClusterTest {
    private static final int NODES = 3;
    private static final int ROUNDS = 12;
    private static final int TIMEOUT_MS = 10_000;
    private static final StoreFault[] FAULTS = StoreFault.values();

    private final MemoryStore memory = new MemoryStore();
    private final FaultyStore store = new FaultyStore(memory.port()).unreliable();
    private final Map<Integer, Tiering> tierings = new HashMap<>();

    /** Sizes of the batches by their offsets: no two are the same. */
    private final TreeMap<Long, Integer> acknowledged = new TreeMap<>();

    private Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init") // Each test starts its own.
    private ReplicatedNodes nodes;

    private int written;

    @BeforeEach
    void take(@TempDir Path given) {
        directory = given;
    }

    private void start(String retentionBytes) throws IOException {
        Map<String, String> settings = new HashMap<>(StoreServer.settings(store.url()));
        settings.put("log.retention.check.interval.ms", "50");
        settings.put("log.retention.reader.grace.ms", "900000");
        settings.put("replica.lag.time.max.ms", "1000");
        nodes = new ReplicatedNodes(
                directory,
                NODES,
                1,
                settings,
                Map.of(
                        "remote.storage.enable", "true",
                        "segment.bytes", "20000",
                        "retention.bytes", retentionBytes,
                        "local.retention.bytes", "20000"),
                TieredRetentionHold::new);
        for (int id = 1; id <= NODES; id++) {
            open(id);
        }
    }

    private void open(int id) throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("remote.log.manager.task.interval.ms", "50");
        for (Map.Entry<String, String> setting :
                StoreServer.settings(store.url()).entrySet()) {
            config = config.with(setting.getKey(), setting.getValue());
        }
        ReplicatedNode node = nodes.node(id);
        Tiering tiering = new Tiering(
                new Tiering.Dependencies(
                        node.vertx,
                        Schedulers.on(node.vertx),
                        node.vertx.getOrCreateContext(),
                        id,
                        node.cluster(),
                        nodes.metadata(id),
                        node.directory(),
                        SteadyClock.INSTANCE,
                        new Random(id),
                        directory.resolve("cache-" + id),
                        new ChunkFiles(new OpenFiles(FileOpener.SYSTEM, 4)),
                        Map.of()),
                config.with("remote.delete.delay.ms", "100").remoteStore()::orElseThrow);
        tiering.start();
        tierings.put(id, tiering);
    }

    private void restart(int id) throws IOException {
        await(Objects.requireNonNull(tierings.get(id)).stop());
        nodes.restart(id);
        open(id);
    }

    @AfterEach
    void stop() throws IOException {
        tierings.values().forEach(tiering -> await(tiering.stop()));
        nodes.close();
        store.close();
        memory.close();
    }

    @SeededTest(rounds = 1, longRounds = 2)
    void keepsEveryRecordSomewhere(int repetition) throws IOException {
        start("-1");
        Random random = Seeds.random("TieringClusterTest", repetition);
        Random luck = new Random(random.nextLong());
        store.faults((method, path) -> luck.nextInt(5) == 0 ? FAULTS[luck.nextInt(FAULTS.length)] : StoreFault.NONE);

        for (int round = 0; round < ROUNDS; round++) {
            write(30);
            int before = nodes.registration(0).leader();
            boolean cutOff = random.nextBoolean();
            if (cutOff) {
                nodes.cutOff(before);
            }
            List<Integer> others = nodes.registration(0).isr().stream()
                    .filter(node -> node != before)
                    .toList();
            if (!others.isEmpty()) {
                nodes.elect(0, others.get(random.nextInt(others.size())));
            }
            write(10);
            nodes.heal(before);
            if (!cutOff && random.nextInt(3) == 0) {
                restart(before);
            }
        }
        HostedPartition leader = leader();
        Await.until("files went", () -> leader.log().logStartOffset() > 200);

        assertThat(readFrom(0)).containsAllEntriesOf(acknowledged);
        assertThat(leader.remoteRange().map(RemoteLogRange::startOffset)).contains(0L);
    }

    @Test
    void deletesWhatRetentionEndsAndNothingElse() throws IOException {
        start("60000");

        write(150);

        // Before the first upload, there are no old objects either.
        Await.until(
                "less than one segment exceeds the retention", () -> valueBytesFrom(leader().firstOffset()) < 80_000);
        Await.until("old objects are gone", () -> segments(0) == 0 && segments(50) == 0);
        long first = leader().firstOffset();
        assertThat(first).isGreaterThan(50);
        assertThat(readFrom(first)).containsAllEntriesOf(acknowledged.tailMap(first));
        assertThat(await(Objects.requireNonNull(tierings.get(1))
                        .reads()
                        .offsetForTimestamp(leader(), leader().remoteRange().orElseThrow(), 1, first)))
                .hasValueSatisfying(found -> assertThat(found.offset()).isEqualTo(first));
    }

    @Test
    void keepsRemoteSegmentsButNoLocalOnesForAReader() throws IOException {
        start("60000");
        write(1);
        leader().onRead(ReaderId.of("replay"), 30);

        write(149);

        Await.until(
                "only the objects before the reader are gone",
                () -> segments(0) < 2
                        && leader().firstOffset() > 0
                        && leader().log().logStartOffset() > 100);
        assertThat(leader().firstOffset()).isLessThanOrEqualTo(30);
        assertThat(readFrom(30)).containsAllEntriesOf(acknowledged.tailMap(30L));
    }

    private int valueBytesFrom(long offset) {
        return acknowledged.tailMap(offset).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    /** How many objects begin within 20 offsets from one on. */
    private long segments(long offset) {
        return memory.keys().stream()
                .filter(key -> key.endsWith(".seg"))
                .map(key -> key.substring(key.lastIndexOf('/') + 1).split("-", -1)[1])
                .mapToLong(Long::parseLong)
                .filter(base -> base >= offset && base < offset + 20)
                .count();
    }

    private HostedPartition leader() {
        return nodes.node(nodes.registration(0).leader()).partition(nodes.topicId, 0);
    }

    /** Appends batches one after the other; one of which nobody knows is written again. */
    private void write(int count) {
        for (int done = 0; done < count; ) {
            int valueBytes = 1_000 + written++;
            Outcome<AppendReply> reply =
                    await(nodes.append(nodes.registration(0).leader(), 0, valueBytes, -1, TIMEOUT_MS));
            if (reply instanceof Outcome.Done<AppendReply> appended) {
                acknowledged.put(appended.value().baseOffset(), valueBytes);
                done++;
            }
        }
    }

    /** What a consumer at the leader gets, from an offset to the last; sizes as they were written. */
    private Map<Long, Integer> readFrom(long offset) throws IOException {
        int id = nodes.registration(0).leader();
        ReplicatedNode node = nodes.node(id);
        BlockingPool coldReads = new BlockingPool(node.vertx, "test-reads", 2);
        HostedFetchService fetches = new HostedFetchService(
                node.vertx,
                SteadyClock.INSTANCE,
                node.directory(),
                node.cluster(),
                LeadershipCheck.STANDALONE,
                new ReplicaSelector(node.cluster(), false),
                coldReads,
                Optional.of(Objects.requireNonNull(tierings.get(id)).reads()));
        Map<Long, Integer> read = new TreeMap<>();
        long end = leader().snapshot().highWatermark().offset();
        for (long next = offset; next < end; ) {
            FetchCommand command = new FetchCommand(
                    FetchIsolation.HIGH_WATERMARK,
                    1,
                    1 << 20,
                    1_000,
                    List.of(new PartitionRead(nodes.topicId, "", 0, next, 1 << 20, -1, -1)));
            Outcome<FetchedPartition> found = await(fetches.fetch(command)).get(0);
            if (found instanceof Outcome.Done<FetchedPartition> done) {
                next = take(done.value(), next, read);
            }
        }
        await(coldReads.drain());
        return read;
    }

    private static long take(FetchedPartition found, long from, Map<Long, Integer> read) throws IOException {
        long next = from;
        try (RecordSlice slice = found.records()) {
            ByteBuffer bytes = RecordSlice.copyOf(slice);
            RecordBatch batch = new RecordBatch();
            for (int at = 0; bytes.limit() - at >= RecordBatch.HEADER_BYTES; at += batch.sizeBytes()) {
                batch.wrap(bytes, at);
                if (batch.sizeBytes() > bytes.limit() - at) {
                    break;
                }
                assertThat(batch.baseOffset()).isEqualTo(next);
                next = batch.nextOffset();
                read.put(batch.baseOffset(), valueBytes(batch));
            }
        }
        return next;
    }

    private static int valueBytes(RecordBatch batch) {
        try (RecordReader reader = RecordReader.open(batch)) {
            reader.next();
            return reader.value() == null ? -1 : reader.value().remaining();
        } catch (CorruptRecordException damaged) {
            throw new AssertionError(damaged);
        }
    }
}
