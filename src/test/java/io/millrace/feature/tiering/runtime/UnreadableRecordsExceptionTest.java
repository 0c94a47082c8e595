package io.millrace.feature.tiering.runtime;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.metrics.Exposition;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.MemoryStore;
import io.millrace.feature.tiering.StoreFault;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.record.RecordSlice;
import io.millrace.log.remote.ChunkFiles;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.leadership.LeadershipCheck;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.partition.service.HostedFetchService;
import io.millrace.partition.service.ReadSource;
import io.millrace.partition.service.RemoteRangeDeletions;
import io.millrace.partition.service.ReplicaSelector;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.testkit.Await;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.ReplicatedNode;
import io.millrace.testkit.ReplicatedNodes;
import io.millrace.testkit.Schedulers;
import io.millrace.testkit.SteadyClock;
import io.millrace.testkit.StoreServer;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose objects somebody deletes and damages says what is missing and where readers can go on, until all is well again. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
@Tag("long")
class UnreadableRecordsExceptionTest {
    private static final String ALERT = "remote_records_unreadable";
    private static final int RECORDS = 120;

    private final MemoryStore memory = new MemoryStore();
    private final FaultyStore faulty = new FaultyStore(memory.port());
    private final ManualClock clock = new ManualClock(1_700_000_000_000L);
    private ReplicatedNodes nodes;
    private Path cache;
    private Tiering tiering;
    private BlockingPool coldReads;
    private HostedFetchService fetches;

    @BeforeEach
    void copy(@TempDir Path directory) throws IOException {
        Map<String, String> settings = new HashMap<>(StoreServer.settings(faulty.url()));
        settings.put("log.retention.check.interval.ms", "50");
        Map<String, String> topic = Map.of(
                "remote.storage.enable", "true",
                "segment.bytes", "20000",
                "retention.bytes", "-1",
                "local.retention.bytes", "20000");
        nodes = new ReplicatedNodes(directory, 1, 1, settings, topic, TieredRetentionHold::new);
        cache = directory.resolve("cache");
        open();
        write();
        Await.until("files went", () -> hosted().log().logStartOffset() > 80);
    }

    private void open() throws IOException {
        BrokerConfig config = BrokerConfig.defaults().with("remote.log.manager.task.interval.ms", "50");
        for (Map.Entry<String, String> setting :
                StoreServer.settings(faulty.url()).entrySet()) {
            config = config.with(setting.getKey(), setting.getValue());
        }
        ReplicatedNode node = nodes.node(1);
        tiering = new Tiering(
                new Tiering.Dependencies(
                        node.vertx,
                        Schedulers.on(node.vertx),
                        node.vertx.getOrCreateContext(),
                        1,
                        node.cluster(),
                        nodes.metadata(1),
                        node.directory(),
                        clock,
                        new Random(1),
                        cache,
                        new ChunkFiles(new OpenFiles(FileOpener.SYSTEM, 4)),
                        Map.of()),
                config.remoteStore()::orElseThrow);
        tiering.start();
        coldReads = new BlockingPool(node.vertx, "test-reads", 2);
        fetches = new HostedFetchService(
                node.vertx,
                SteadyClock.INSTANCE,
                node.directory(),
                node.cluster(),
                LeadershipCheck.STANDALONE,
                new ReplicaSelector(node.cluster(), false),
                coldReads,
                Optional.of(tiering.reads()));
    }

    private void write() {
        for (int written = 0; written < RECORDS; written++) {
            await(nodes.append(1, 0, 1_000, -1, 10_000));
        }
    }

    @AfterEach
    void stop() throws IOException {
        await(tiering.stop());
        await(coldReads.drain());
        nodes.close();
        faulty.close();
        memory.close();
    }

    private HostedPartition hosted() {
        return nodes.node(1).partition(nodes.topicId, 0);
    }

    private List<String> objects() {
        return memory.keys().stream().filter(key -> key.endsWith(".seg")).toList();
    }

    private static long baseOffset(String key) {
        return Long.parseLong(key.substring(key.lastIndexOf('/') + 1).split("-", -1)[1]);
    }

    private Outcome<Integer> read(long offset) {
        return read(offset, 10_000);
    }

    private Outcome<Integer> read(long offset, int maxWaitMs) {
        FetchCommand command = new FetchCommand(
                FetchIsolation.HIGH_WATERMARK,
                1,
                1 << 20,
                maxWaitMs,
                List.of(new PartitionRead(nodes.topicId, "", 0, offset, 1 << 20, -1, -1)));
        Outcome<FetchedPartition> found = await(fetches.fetch(command)).get(0);
        return found.map(partition -> {
            try (RecordSlice slice = partition.records()) {
                return slice.sizeBytes();
            }
        });
    }

    private void isRefused(long offset, String... words) {
        assertThat(read(offset)).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.error().reason()).isEqualTo(OperationError.Reason.RECORDS_UNREADABLE);
            assertThat(refused.error().message()).contains(words);
        });
    }

    private void isRead(long offset) {
        assertThat(read(offset))
                .isInstanceOfSatisfying(
                        Outcome.Done.class, done -> assertThat(done.value()).isNotEqualTo(0));
    }

    private void awaitWell() {
        clock.advanceMs(10_000);
        tiering.reads().checkRecovery();
        Await.until("the alert ends", () -> !tiering.alertMessages(0).containsKey(ALERT));
    }

    @Test
    void namesWhatIsGoneAndWhereReadersCanGoOn() {
        List<String> keys = objects();
        long first = baseOffset(keys.get(1));
        long next = baseOffset(keys.get(3));
        Buffer one = memory.remove(keys.get(1));
        Buffer other = memory.remove(keys.get(2));

        isRefused(first + 1, keys.get(1), "resume at offset " + next);
        isRead(next);
        assertThat(tiering.alertMessages(0)).containsOnlyKeys(ALERT);
        assertThat(tiering.alertMessages(0).get(ALERT))
                .contains("from offset " + first + " to " + (next - 1), "--to " + next, keys.get(1));
        assertThat(failedReads()).isPositive();

        memory.put(keys.get(1), one);
        memory.put(keys.get(2), other);
        awaitWell();
        isRead(first + 1);
    }

    @Test
    void tellsDamageFromAStoreThatIsAway() {
        List<String> keys = objects();
        Buffer whole = memory.remove(keys.get(0));
        memory.put(keys.get(0), whole.slice(0, 5_000));
        Buffer sound = memory.remove(keys.get(2));
        memory.put(keys.get(2), sound.copy().setByte(3_000, (byte) ~sound.getByte(3_000)));

        isRefused(0, keys.get(0), "truncated", "resume at offset " + baseOffset(keys.get(1)));
        isRefused(baseOffset(keys.get(2)), keys.get(2), "corrupt");
        assertThat(tiering.health().outage()).isEmpty();

        memory.put(keys.get(0), whole);
        memory.put(keys.get(2), sound);
        awaitWell();
        isRead(0);
    }

    @Test
    void wakesReadersOnceHoweverOftenTheyHaveAsked() {
        RemoteLogRange mark = hosted().remoteRange().orElseThrow();
        faulty.latencyMs(300);
        int before = hosted().remoteReadCount();

        for (int asked = 0; asked < 1_000 && hosted().remoteReadCount() == before; asked++) {
            if (tiering.reads().read(hosted(), mark, 0, 1 << 20, true) instanceof ReadSource.Records records) {
                records.slice().close();
            }
        }
        isRead(0);

        assertThat(hosted().remoteReadCount() - before).isLessThan(10);
    }

    @Test
    void findsAChangedOffsetWhichTheChecksumOfABatchLeavesOut() {
        String key = objects().get(1);
        Buffer sound = memory.remove(key);

        memory.put(key, sound.copy().setByte(6, (byte) (sound.getByte(6) ^ 0x10)));

        isRefused(baseOffset(key), key, "corrupt");
    }

    @Test
    void findsAnotherObjectInThePlaceOfOne() {
        List<String> keys = objects();
        Buffer other = memory.remove(keys.get(3));
        memory.put(keys.get(3), other);

        memory.put(keys.get(1), other);

        isRefused(baseOffset(keys.get(1)), keys.get(1), "is unreadable: ");
    }

    @Test
    void writesAnObjectAgainThatIsGoneBeforeItsFileIs() {
        long onDisk = keepFiles();
        String key = objects().stream()
                .filter(name -> baseOffset(name) >= onDisk)
                .findFirst()
                .orElseThrow();
        Buffer written = memory.remove(key);

        faulty.faults((method, path) -> StoreFault.NONE);

        Await.until("its file goes", () -> hosted().log().logStartOffset() > baseOffset(key));
        isRead(baseOffset(key));
        assertThat(memory.remove(key)).isEqualTo(written);
    }

    @Test
    void keepsFilesWhoseCopiesAreInAnotherBucket() throws IOException {
        long onDisk = keepFiles();
        await(tiering.stop());
        await(coldReads.drain());
        memory.keys().forEach(memory::remove);
        faulty.faults((method, path) -> StoreFault.NONE);

        open();

        Await.until("the alert", () -> tiering.alertMessages(0).containsKey("remote_copies_missing"));
        assertThat(tiering.alertMessages(0).get("remote_copies_missing"))
                .contains("from offset " + onDisk, ".manifest");
        assertThat(hosted().log().logStartOffset()).isEqualTo(onDisk);
        isRead(onDisk);
    }

    /** Has more segments copied whose files stay, since the store lets nobody look; returns where the files begin. */
    private long keepFiles() {
        Await.until("all is copied", () -> UploadBacklog.of(hosted(), 0).waitingSegments() == 0);
        long copied = hosted().remoteRange().orElseThrow().endOffset();
        faulty.faults((method, path) -> method.equals("GET") && path.endsWith(".seg") && baseOffset(path) >= copied
                ? StoreFault.BUSY
                : StoreFault.NONE);
        write();
        Await.until(
                "files wait",
                () -> hosted().log().logStartOffset() == copied
                        && TieredRetentionHold.of(hosted()).requestedEnd() > copied);
        return copied;
    }

    @Test
    void waitsForAnObjectThatIsHeldUpButNotForEver() {
        String key = objects().get(0);
        faulty.faults((method, path) -> path.endsWith(key) ? StoreFault.BROKEN : StoreFault.NONE);

        assertThat(read(0, 1_500)).isEqualTo(Outcome.done(0));
        assertThat(tiering.alertMessages(0)).isEmpty();

        clock.advanceMs(61_000);
        isRefused(0, key, "500", "may be intact");
        assertThat(tiering.alertMessages(0).toString()).contains(key).doesNotContain("reset-offsets");
        assertThat(tiering.health().outage()).isEmpty();

        faulty.faults((method, path) -> StoreFault.NONE);
        awaitWell();
        isRead(0);
    }

    @Test
    void chunksThatHangHoldUpNoOthers() {
        write();
        write();
        Await.until("files went", () -> hosted().log().logStartOffset() > 2 * RECORDS);
        List<String> keys = objects();
        List<String> hanging = keys.subList(0, 10);
        AtomicInteger hung = new AtomicInteger();
        faulty.hang(request -> hanging.stream().anyMatch(request.path()::endsWith)
                && request.getHeader("range").startsWith("bytes=0-")
                && hung.incrementAndGet() > 0);
        hanging.forEach(key -> assertThat(read(baseOffset(key), 1)).isEqualTo(Outcome.done(0)));
        Await.until("all turns are taken", () -> hung.get() >= 8);

        assertThat(read(baseOffset(keys.get(11)), 20_000)).isNotEqualTo(Outcome.done(0));
        assertThat(tiering.health().outage()).isEmpty();
        clock.advanceMs(StallTracker.REPORT_AFTER_MS);
        assertThat(tiering.alertMessages(0).get("remote_reads_stalled")).contains("at offset 0", "and 7 more");
    }

    @Test
    void saysWhenAStoreThatPassesEveryTrialTakesNoSegments() {
        String alert = "remote_uploads_stalled";
        memory.forbid((method, key) -> method.equals("PUT") && key.endsWith(".seg"));
        write();

        Await.until("the alert", () -> {
            clock.advanceMs(10_000);
            return tiering.alertMessages(0).containsKey(alert);
        });
        assertThat(tiering.alertMessages(0).get(alert))
                .contains(hosted().topicPartition().toString(), "403");
        assertThat(tiering.uploadStatus().outage(nodes.topicId).orElseThrow().message())
                .contains("403");

        memory.forbid((method, key) -> false);
        Await.until("it ends", () -> tiering.alertMessages(0).isEmpty());
        assertThat(tiering.uploadStatus().outage(nodes.topicId)).isEmpty();
    }

    @Test
    void asksAgainSoonWhereAConnectionHasFallenSilent() {
        AtomicInteger asked = new AtomicInteger();
        String key = objects().get(0);
        faulty.hang(request -> request.path().endsWith(key) && asked.incrementAndGet() == 1);

        assertThat(read(0, 20_000)).isNotEqualTo(Outcome.done(0));
        assertThat(failedReads()).isZero();
    }

    @Test
    void forgetsWhatRetentionHasDeleted() {
        List<String> keys = objects();
        memory.remove(keys.get(0));
        isRefused(0, keys.get(0));
        assertThat(tiering.alertMessages(0)).containsKey(ALERT);

        await(new RemoteRangeDeletions(nodes.metadata(1), 1).deleteBefore(hosted(), baseOffset(keys.get(1))));

        awaitWell();
    }

    @Test
    void saysThatNothingIsCopiedWithoutTheListUntilItsRecordsAreGivenUp() throws IOException {
        await(tiering.stop());
        await(coldReads.drain());
        memory.keys().stream().filter(key -> key.endsWith(".manifest")).forEach(memory::remove);
        open();
        long end = hosted().remoteRange().orElseThrow().endOffset();
        write();

        Await.until("the alert", () -> tiering.alertMessages(0).containsKey(ALERT));
        assertThat(tiering.alertMessages(0).get(ALERT))
                .contains(".manifest", "remote.store.prefix was changed", "Uploads are suspended", "offset " + end)
                .contains("older snapshot", "millrace restore");
        assertThat(hosted().remoteRange().orElseThrow().endOffset()).isEqualTo(end);

        await(new RemoteRangeDeletions(nodes.metadata(1), 1).deleteBefore(hosted(), end));

        Await.until(
                "copying goes on", () -> hosted().remoteRange().orElseThrow().endOffset() > end);
        awaitWell();
        isRead(end);
    }

    @Test
    void deletesOthersWhereOneObjectIsLocked() {
        List<String> keys = objects();
        memory.forbid((method, key) -> method.equals("DELETE") && key.equals(keys.get(0)));

        await(new RemoteRangeDeletions(nodes.metadata(1), 1).deleteBefore(hosted(), baseOffset(keys.get(2))));
        Await.until("the next list", () -> hosted().remoteRange().orElseThrow().segments() < keys.size());
        Await.until("others are gone", () -> {
            clock.advanceMs(1_000);
            return !objects().contains(keys.get(1));
        });

        assertThat(objects()).contains(keys.get(0));
        assertThat(tiering.health().outage()).isEmpty();
        memory.forbid((method, key) -> false);
        Await.until("it is gone too", () -> !objects().contains(keys.get(0)));
    }

    private double failedReads() {
        Exposition out = new Exposition();
        tiering.addTrafficTo(out);
        return out.families().stream()
                .filter(family -> family.name().endsWith("remotefetcherrors_total"))
                .mapToDouble(family -> family.samples().get(0).value())
                .sum();
    }
}
