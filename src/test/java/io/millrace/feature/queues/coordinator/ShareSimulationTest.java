package io.millrace.feature.queues.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Backoff;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import io.millrace.feature.queues.coordinator.AcquireRequest.Batch;
import io.millrace.feature.queues.coordinator.OffsetRuns.Run;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Random lives of a partition in a share group, through timeouts, members that go, leaders that are replaced and writes that fail, beside a
 * twin that keeps each record on its own.
 */
class ShareSimulationTest {
    private static final int STEPS = 1_500;
    private static final int LOCK_MS = 1_000;
    private static final int MAX_DELIVERIES = 4;
    private static final int MAX_LOCKS = 60;
    private static final Backoff BACKOFF = new Backoff(50, 2, 300);
    private static final List<String> MEMBERS =
            List.of("a", "b", LockOwners.ofRequest(1, 1), LockOwners.ofRequest(1, 2));
    private static final ShareKey KEY = new ShareKey("app", new TopicId(7, 1), 0);

    private final ShareDriver states = new ShareDriver();

    /** Last offset of each batch of the log, by its first. */
    private final TreeMap<Long, Long> log = new TreeMap<>();

    /** Who has a record and until when, as the members believe it. */
    private final Map<Long, Held> held = new HashMap<>();

    /** The same at the latest write. */
    private final Map<Long, Held> storedLocks = new HashMap<>();

    /** When records that were released may come again. */
    private final Map<Long, Long> resting = new HashMap<>();

    private final Set<Long> accepted = new HashSet<>();
    private final Set<Long> letters = new HashSet<>();
    private final Map<Long, Integer> deliveries = new HashMap<>();
    private Random random = new Random(0);
    private SharePartition partition = new SharePartition(limits(), 0, List.of());
    private long logEnd;
    private long nowMs;
    private int leaderEpoch;

    private record Held(String memberId, long untilMs) {}

    private static ShareLimits limits() {
        return new ShareLimits(LOCK_MS, MAX_DELIVERIES, MAX_LOCKS, BACKOFF, true);
    }

    @SeededTest(rounds = 6, longRounds = 20)
    void everyRecordIsSettledAndHasOneOwnerAtATime(int repetition) {
        random = Seeds.random("ShareSimulationTest", repetition);
        states.send(new ShareCommand.Initialize(KEY, 0, 0)).reply();
        for (int step = 0; step < STEPS; step++) {
            step();
            checkInvariants();
        }
        drain();
    }

    private void step() {
        int choice = random.nextInt(100);
        String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
        if (choice < 20) {
            long last = logEnd + random.nextInt(15);
            log.put(logEnd, last);
            logEnd = last + 1;
        } else if (choice < 50) {
            acquire(member, random.nextBoolean());
        } else if (choice < 85) {
            acknowledge(member, verdict());
        } else if (choice < 92) {
            nowMs += random.nextInt(LOCK_MS);
            partition.expire(nowMs);
            held.values().removeIf(lock -> lock.untilMs() <= nowMs);
        } else if (choice < 94 && !LockOwners.isRequest(member)) {
            partition.release(member);
            held.values().removeIf(lock -> lock.memberId().equals(member));
        } else if (choice < 96) {
            store();
        } else if (choice < 97) {
            bury(random.nextInt(4) > 0);
        } else {
            replaceLeader(random.nextBoolean());
        }
    }

    private AcknowledgeType verdict() {
        int choice = random.nextInt(10);
        return choice < 5
                ? AcknowledgeType.ACCEPT
                : choice < 8 ? AcknowledgeType.RELEASE : choice < 9 ? AcknowledgeType.REJECT : AcknowledgeType.RENEW;
    }

    private void acquire(String member, boolean exact) {
        if (partition.nextOffset().isEmpty() || partition.nextOffset().getAsLong() >= logEnd) {
            return;
        }
        long from = partition.nextOffset().getAsLong();
        List<Batch> read = new ArrayList<>();
        for (Map.Entry<Long, Long> batch : log.tailMap(log.floorKey(from), true).entrySet()) {
            if (read.size() < 3) {
                read.add(new Batch(Math.max(from, batch.getKey()), batch.getValue(), false));
            }
        }
        int wanted = 1 + random.nextInt(20);
        List<AcquiredRun> acquired = partition.acquire(new AcquireRequest(member, read, wanted, exact, 5), nowMs);
        long count = 0;
        for (AcquiredRun run : acquired) {
            count += run.last() - run.first() + 1;
            for (long offset = run.first(); offset <= run.last(); offset++) {
                assertThat(held).as("offset %d is %s's", offset, member).doesNotContainKey(offset);
                assertThat(accepted.contains(offset))
                        .as("offset %d is delivered again", offset)
                        .isFalse();
                assertThat(resting.getOrDefault(offset, 0L)).isLessThanOrEqualTo(nowMs);
                held.put(offset, new Held(member, nowMs + LOCK_MS));
                assertThat(run.deliveries())
                        .isLessThanOrEqualTo(MAX_DELIVERIES)
                        .isEqualTo(Math.min(MAX_DELIVERIES, deliveries.getOrDefault(offset, 0) + 1));
                deliveries.put(offset, run.deliveries());
            }
        }
        assertThat(count).isLessThanOrEqualTo(exact ? wanted : wanted + 16);
        assertThat(partition.lockCount()).isLessThanOrEqualTo(MAX_LOCKS);
        if (count > 0) {
            store();
        }
    }

    private void acknowledge(String member, AcknowledgeType verdict) {
        List<Long> own = held.entrySet().stream()
                .filter(lock -> lock.getValue().memberId().equals(member))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (own.isEmpty()) {
            return;
        }
        long first = own.get(random.nextInt(own.size()));
        long last = first + random.nextInt(4);
        boolean allOwn = true;
        for (long offset = first; offset <= last; offset++) {
            allOwn &= own.contains(offset);
        }

        if (!allOwn && LockOwners.isRequest(member)) {
            return; // A receipt can be repeated, so only members are always rejected.
        }
        boolean taken = partition
                .acknowledge(member, List.of(new Acknowledgement(first, last, verdict)), nowMs)
                .isEmpty();

        assertThat(taken).as("%s: %s of %d to %d", member, verdict, first, last).isEqualTo(allOwn);
        for (long offset = first; taken && offset <= last; offset++) {
            if (verdict == AcknowledgeType.RENEW) {
                held.put(offset, new Held(member, nowMs + LOCK_MS));
            } else {
                held.remove(offset);
            }
            if (verdict == AcknowledgeType.ACCEPT) {
                accepted.add(offset);
            } else if (verdict == AcknowledgeType.RELEASE) {
                resting.put(offset, nowMs + BACKOFF.delayMs(deliveries.getOrDefault(offset, 0)));
            }
        }
    }

    /** Writes a dead letter, which is allowed only for what is stored as given up, or gives the records another chance. */
    private void bury(boolean forGood) {
        store();
        partition.firstArchiving().ifPresent(run -> {
            if (forGood) {
                LongStream.rangeClosed(run.first(), run.last()).forEach(letters::add);
                partition.archive(run.first(), run.last());
            } else {
                partition.deferDeadLetter(run.first(), run.last(), nowMs + LOCK_MS);
                LongStream.rangeClosed(run.first(), run.last()).forEach(offset -> resting.put(offset, nowMs + LOCK_MS));
            }
        });
    }

    private void store() {
        if (partition.hasChanges()) {
            storedLocks.clear();
            storedLocks.putAll(held);
            List<StoredRun> changes = partition.takeChanges();
            states.send(new ShareCommand.Write(
                            KEY, 0, leaderEpoch, partition.startOffset(), partition.completedCount(), changes))
                    .reply();
        }
    }

    /** The next leader knows what was stored; acknowledgements that were not are not answered either. */
    private void replaceLeader(boolean storedBefore) {
        if (storedBefore) {
            store();
        }
        if (random.nextBoolean()) {
            states.failOver();
        }
        ShareState state =
                states.send(new ShareCommand.Read(KEY, ++leaderEpoch)).reply();
        partition = new SharePartition(limits(), state.startOffset(), state.runs());
        held.clear();
        held.putAll(storedLocks);
        partition.expire(nowMs);
        held.values().removeIf(lock -> lock.untilMs() <= nowMs || !LockOwners.isRequest(lock.memberId()));
        resting.clear(); // A new leader does not know of it.
        if (!storedBefore) {
            accepted.removeIf(offset -> offset >= state.startOffset()
                    && partition.runs().within(offset, offset).stream()
                            .noneMatch(run -> run.value().state().isTerminal()));
        }
    }

    private void checkInvariants() {
        long expected = partition.startOffset();
        long locked = 0;
        for (Run<Delivery> run : partition.runs().all()) {
            assertThat(run.first()).isEqualTo(expected);
            expected = run.last() + 1;
            if (run.value().state() == RecordState.ACQUIRED) {
                locked += run.count();
                for (long offset = run.first(); offset <= run.last(); offset++) {
                    assertThat(held.get(offset))
                            .isEqualTo(
                                    new Held(run.value().memberId(), run.value().untilMs()));
                }
            }
        }
        assertThat(expected).isEqualTo(partition.endOffset());
        assertThat(locked).isEqualTo(held.size()).isEqualTo(partition.lockCount());
    }

    /** One consumer that accepts everything comes to the end, and nobody has left anything behind. */
    private void drain() {
        nowMs += 2 * LOCK_MS;
        partition.expire(nowMs);
        held.clear();
        for (int round = 0; round < 10_000 && partition.startOffset() < logEnd; round++) {
            acquire("a", false);
            held.forEach((offset, lock) -> assertThat(partition.acknowledge(
                            "a", List.of(new Acknowledgement(offset, offset, AcknowledgeType.ACCEPT)), nowMs))
                    .isEmpty());
            accepted.addAll(held.keySet());
            held.clear();
            bury(true);
        }
        assertThat(partition.startOffset()).isEqualTo(logEnd);
        for (long offset = 0; offset < logEnd; offset++) {
            assertThat(deliveries).as("offset %d was never delivered", offset).containsKey(offset);
            assertThat(accepted.contains(offset) || letters.contains(offset))
                    .as("offset %d was given up without a word", offset)
                    .isTrue();
        }
        replaceLeader(true);
        assertThat(partition.startOffset()).isEqualTo(logEnd);
    }
}
