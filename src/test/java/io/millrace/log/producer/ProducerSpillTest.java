package io.millrace.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.millrace.log.record.RequestProducerIds;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Producer state that is evicted to disk, against a twin that has heap for everything. */
class ProducerSpillTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int EXPIRATION_MS = 4_000;
    private static final long LIMIT_BYTES = 16_384;

    private final HeapAccount account = account(LIMIT_BYTES);
    private final ProducerMemory memory = new ProducerMemory(account);
    private final Path directory;
    private long nextOffset;

    ProducerSpillTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private static HeapAccount account(long limitBytes) {
        return new HeapBudget(1 << 30, Map.of(HeapUse.PRODUCERS, limitBytes)).account(HeapUse.PRODUCERS);
    }

    private ProducerStateManager manager(String name, ProducerMemory within) throws IOException {
        return new ProducerStateManager(
                PARTITION, Files.createDirectories(directory.resolve(name)), EXPIRATION_MS, within, () -> 0);
    }

    @RepeatedTest(4)
    void evictionChangesNoVerdictAndNoSnapshot(RepetitionInfo repetition) throws Exception {
        Random random = Seeds.random("ProducerSpillTest", repetition.getCurrentRepetition());
        ProducerStateManager small = manager("small", memory);
        ProducerStateManager twin = manager("twin", new ProducerMemory(account(1 << 30)));
        Map<Long, Integer> sequences = new HashMap<>();
        List<RecordBatch> written = new ArrayList<>();
        for (long nowMs = 10_000; nowMs < 25_000; nowMs++) {
            long producerId = random.nextInt(random.nextBoolean() ? 20 : 1_500);
            long timestampMs = nowMs - random.nextInt(EXPIRATION_MS); // Clients' timestamps need not rise.
            int sequence = Math.max(
                    0, sequences.getOrDefault(producerId, 0) - (random.nextInt(4) == 0 ? random.nextInt(9) : 0));
            boolean transactional = producerId % 150 == 0;
            RecordBatch batch = transactional && random.nextBoolean()
                    ? marker(producerId, timestampMs)
                    : batch(producerId, sequence, timestampMs, transactional);
            AppendOrigin origin = batch.isControl() ? AppendOrigin.COORDINATOR : AppendOrigin.VERIFIED_CLIENT;

            ProducerVerdict expected = twin.check(batch, origin);

            assertThat(small.check(batch, origin))
                    .usingRecursiveComparison()
                    .ignoringFields(transactional ? "timestampMs" : "none") // A snapshot keeps that of the marker.
                    .isEqualTo(expected);
            if (expected instanceof ProducerVerdict.Accepted) {
                assertThat(small.append(batch)).isEqualTo(twin.append(batch));
                sequences.compute(producerId, (id, next) -> batch.isControl() ? next : Integer.valueOf(sequence + 1));
                written.add(batch);
                nextOffset++;
            }
            if (random.nextInt(300) == 0) {
                small.expire(nowMs);
                twin.expire(nowMs);
            }
            if (random.nextInt(1_500) == 0) {
                assertSameState(small, twin, written);
                reload(small, nowMs);
                reload(twin, nowMs);
            }
        }
        assertThat(small.hasEvicted()).isTrue();
        small.expire(Long.MAX_VALUE);
        assertThat(small.hasEvicted()).isFalse();
    }

    private void assertSameState(ProducerStateManager small, ProducerStateManager twin, List<RecordBatch> written)
            throws IOException {
        assertThat(small.firstUndecidedOffset()).isEqualTo(twin.firstUndecidedOffset());
        assertThat(small.activeProducers()).isSubsetOf(twin.activeProducers());
        assertThat(written.stream().map(small.lastWrites()::mustKeep).toList())
                .isEqualTo(written.stream().map(twin.lastWrites()::mustKeep).toList());
        small.takeSnapshot();
        twin.takeSnapshot();
        assertThat(idsIn(small.snapshots().file(nextOffset)))
                .isSorted()
                .isEqualTo(idsIn(twin.snapshots().file(nextOffset)));
    }

    private static List<Long> idsIn(Path snapshot) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(snapshot));
        List<Long> ids = new ArrayList<>();
        for (int at = ProducerSnapshot.HEADER_BYTES; at < bytes.limit(); at += ProducerEntries.ENTRY_BYTES) {
            ids.add(bytes.getLong(at));
        }
        return ids;
    }

    private void reload(ProducerStateManager manager, long nowMs) throws IOException {
        manager.truncateAndReload(0, nextOffset + 1, nowMs);
        assertThat(manager.endOffset()).isEqualTo(nextOffset);
    }

    @Test
    void loadsAnUnsortedSnapshotOfKafkaWithinTheLimit() throws Exception {
        List<ProducerState> states = new ArrayList<>();
        for (int producerId = 0; producerId < 5_000; producerId++) {
            states.add(new ProducerState(producerId));
            states.get(producerId).addBatch((short) 0, 0, producerId, 0, 1_000);
        }
        Collections.shuffle(states, new Random(1));
        ProducerStateManager manager = manager("kafka", memory);
        ProducerSnapshot.write(manager.snapshots().file(5_000), inThisOrder(states.iterator()), entries -> {});

        manager.truncateAndReload(0, 5_000, 1_000);

        assertThat(account.usedBytes()).isLessThanOrEqualTo(LIMIT_BYTES);
        assertThat(manager.highestProducerId()).isEqualTo(4_999);
        for (int producerId = 0; producerId < 5_000; producerId++) {
            assertThat(manager.check(batch(producerId, 0, 1_000, false), AppendOrigin.CLIENT))
                    .isEqualTo(new ProducerVerdict.Duplicate(producerId, producerId, 1_000));
        }
    }

    private static ProducerCursor inThisOrder(Iterator<ProducerState> states) {
        ProducerEntries entries = new ProducerEntries();
        return new ProducerCursor() {
            @Override
            public @Nullable ProducerEntries next() {
                if (!states.hasNext()) {
                    return null;
                }
                entries.encode(states.next());
                return entries;
            }

            @Override
            public void close() {}
        };
    }

    @Test
    void anIdleLogGivesUpItsHeapForABusyOne() throws Exception {
        ProducerStateManager idle = manager("idle", memory);
        ProducerStateManager busy = manager("busy", memory);
        for (int producerId = 0; producerId < 70; producerId++) {
            (producerId < 60 ? idle : busy).append(batch(producerId, 0, 1_000, false));
        }

        idle.evictIfNeeded();

        assertThat(idle.hasEvicted()).isTrue();
        assertThat(busy.hasEvicted()).isFalse();
        assertThat(account.usedBytes()).isLessThan(LIMIT_BYTES / 4);
    }

    @Test
    void limitsOpenTransactionsBecauseTheyCannotBeEvicted() throws Exception {
        ProducerStateManager manager = manager("open", memory);
        for (int producerId = 0; producerId < 20; producerId++) {
            manager.append(batch(producerId, 0, 1_000, true));
            nextOffset++;
        }

        assertThat(manager.check(batch(20, 0, 1_000, true), AppendOrigin.VERIFIED_CLIENT)
                        .toString())
                .contains("heap.producers.max.bytes");
        assertThat(manager.check(batch(0, 1, 1_000, true), AppendOrigin.CLIENT)).isEqualTo(ProducerVerdict.ACCEPTED);
        assertThat(manager.check(batch(20, 0, 1_000, false), AppendOrigin.CLIENT))
                .isEqualTo(ProducerVerdict.ACCEPTED);
        for (int producerId = 0; producerId < 5; producerId++) {
            manager.append(marker(producerId, 1_000));
        }
        assertThat(manager.check(batch(20, 0, 1_000, true), AppendOrigin.VERIFIED_CLIENT))
                .isEqualTo(ProducerVerdict.ACCEPTED);
    }

    private RecordBatch batch(long producerId, int sequence, long timestampMs, boolean transactional) {
        RecordBatchBuilder builder =
                RecordBatchBuilder.uncompressed().baseOffset(nextOffset).producer(producerId, (short) 0, sequence);
        if (transactional) {
            builder.transactional();
        }
        return new RecordBatch().wrap(builder.append(timestampMs, null, null).build(), 0);
    }

    private RecordBatch marker(long producerId, long timestampMs) {
        ByteBuffer bytes = RecordBatchBuilder.uncompressed()
                .baseOffset(nextOffset)
                .producer(producerId, (short) 0, RecordBatch.NO_SEQUENCE)
                .transactional()
                .control()
                .append(timestampMs, new ControlRecord(ControlRecord.Type.COMMIT, 7))
                .build();
        return new RecordBatch().wrap(bytes, 0);
    }

    @Test
    void aFollowerGetsTheDeletedRequestsInPagesAndDropsItsUncommittedOnes() throws Exception {
        int count = DeletedRequests.PAGE_COUNT + 100;
        ProducerMemory ample = new ProducerMemory(account(1 << 30));
        ProducerStateManager leader = manager("leader", ample);
        ProducerStateManager follower = manager("follower", ample);
        for (nextOffset = 0; nextOffset <= count; nextOffset++) {
            leader.append(request(nextOffset));
            if (nextOffset < 3) {
                follower.append(request(nextOffset == 2 ? -1 : nextOffset));
            }
        }
        leader.takeSnapshot();

        List<Long> pageEnds = new ArrayList<>();
        for (long committed = 1; committed < count; committed = follower.endOffset()) {
            DeletedRequests page =
                    DeletedRequests.read(directory.resolve("leader"), committed, follower.endOffset(), count);
            follower.truncateFullyAndStartAt(page.endOffset(), committed, page.entries());
            pageEnds.add(page.endOffset());
        }

        assertThat(pageEnds).containsExactly(DeletedRequests.PAGE_COUNT + 3L, (long) count);
        ProducerStateManager restarted = manager("follower", ample);
        restarted.truncateAndReload(count, count, 0);
        for (long key = 0; key < count; key++) {
            assertThat(restarted.check(request(key), AppendOrigin.CLIENT))
                    .isEqualTo(new ProducerVerdict.Duplicate(key, key, 0));
        }
        assertThat(restarted.check(request(-1), AppendOrigin.CLIENT)).isEqualTo(ProducerVerdict.ACCEPTED);
        assertThat(restarted.check(request(count), AppendOrigin.CLIENT)).isEqualTo(ProducerVerdict.ACCEPTED);
    }

    @Test
    void aTruncationBelowTheOnlySnapshotKeepsTheDeletedRequests() throws Exception {
        ProducerStateManager manager = manager("log", memory);
        for (nextOffset = 0; nextOffset < 2; nextOffset++) {
            manager.append(request(nextOffset));
        }
        manager.takeSnapshot();

        manager.truncateAndReload(1, 1, 0);

        assertThat(manager.findProducer(RequestProducerIds.ofHash(0))).isPresent();
        assertThat(manager.findProducer(RequestProducerIds.ofHash(1))).isEmpty();
    }

    /** The log has offsets 1 and 2. The crash leaves either that log, or an empty one at the new start. */
    @ParameterizedTest
    @CsvSource({"5, 1, 3, 1", "5, 5, 5, 5", "2, 1, 3, 1", "2, 2, 2, 2"})
    void aCrashDuringAFullTruncationKeepsTheRequestsBelowTheLogStart(long offset, long start, long end, long kept)
            throws Exception {
        ProducerStateManager leader = manager("leader", memory);
        ProducerStateManager follower = manager("follower", memory);
        for (nextOffset = 0; nextOffset < 5; nextOffset++) {
            leader.append(request(nextOffset));
            if (nextOffset < 3) {
                follower.append(request(nextOffset));
            }
        }
        leader.takeSnapshot();
        DeletedRequests page = DeletedRequests.read(directory.resolve("leader"), 3, 3, offset);

        follower.prepareFullTruncation(offset, 3, page.entries());

        for (int restart = 0; restart < 2; restart++) {
            ProducerStateManager restarted = manager("follower", memory);
            restarted.truncateAndReload(start, end, 0);
            assertThat(restarted.endOffset()).isEqualTo(start);
            for (long key = 0; key < 5; key++) {
                assertThat(restarted
                                .findProducer(RequestProducerIds.ofHash(key))
                                .isPresent())
                        .as("key %d", key)
                        .isEqualTo(key < kept);
            }
        }
    }

    private RecordBatch request(long key) {
        return batch(RequestProducerIds.ofHash(key), RequestProducerIds.MIN_FINGERPRINT, 0, false);
    }

    @Test
    void requestsExpireByTheBrokersClockAndDoNotCountAsAllocatedIds() throws Exception {
        long nowMs = 1_000_000;
        ProducerStateManager manager =
                new ProducerStateManager(PARTITION, directory, EXPIRATION_MS, memory, () -> nowMs);
        manager.append(batch(7, 0, nowMs, false));
        for (int request = 0; request < 1_000; request++) {
            manager.append(batch(RequestProducerIds.ofHash(request), 0, 1, false));
        }

        manager.expire(nowMs + EXPIRATION_MS - 1);

        assertThat(manager.hasEvicted()).isTrue();
        assertThat(manager.findProducer(RequestProducerIds.ofHash(0))).isPresent();
        assertThat(manager.highestProducerId()).isEqualTo(7);
        assertThat(manager.activeProducers()).allMatch(producer -> producer.producerId() == 7);
        manager.expire(nowMs + EXPIRATION_MS);
        assertThat(manager.findProducer(RequestProducerIds.ofHash(0))).isEmpty();
    }

    @Test
    void requestsTakeLittleHeapAndFewSnapshotsEvenIfThereIsHeapToSpare() throws Exception {
        HeapAccount ample = account(1 << 30);
        ProducerStateManager manager = manager("requests", new ProducerMemory(ample));
        int count = 100_000;
        long maxHeapBytes = (long) ProducerTable.MAX_REQUESTS_ON_HEAP * ProducerState.SMALL_HEAP_BYTES + 2L * count;

        for (int request = 0; request < count; request++) {
            manager.append(batch(RequestProducerIds.ofHash(request), 0, 1, false));
            if (++nextOffset % 20_000 == 0) {
                manager.takeSnapshot();
                manager.snapshots().deleteSuperseded(nextOffset - 1);
            }
        }

        assertThat(ample.usedBytes()).isLessThan(maxHeapBytes);
        assertThat(LongStream.rangeClosed(1, 5)
                        .map(n -> n * 20_000)
                        .filter(offset -> Files.exists(manager.snapshots().file(offset))))
                .containsExactly(60_000L, 80_000L, 100_000L);
        manager.truncateAndReload(0, 80_000, 0);
        assertThat(ample.usedBytes()).isLessThan(2L * count);
        for (int request = 0; request < count; request += 997) {
            assertThat(manager.findProducer(RequestProducerIds.ofHash(request)).isPresent())
                    .isEqualTo(request < 80_000);
        }
    }
}
