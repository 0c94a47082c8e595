package io.millrace.simulation.check;

import io.millrace.log.PartitionLog;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.millrace.simulation.check.Violation.Kind;
import io.millrace.simulation.cluster.Machine;
import io.millrace.simulation.cluster.SimulatedBroker;
import io.millrace.simulation.cluster.SimulatedCluster;
import io.millrace.simulation.disk.SimulatedDisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The committed records of one partition, and the events that excuse the absence of one. */
final class PartitionHistory {
    /** Lets a search go past a violation, to see what it leads to. */
    private static final List<String> IGNORED =
            List.of(System.getProperty("simulation.ignore", "").split(",", -1));

    /** Far more than the steps of a scenario can cause. */
    private static final int MAX_METADATA_CHANGES = 500;

    final String name;

    private final SimulatedCluster cluster;
    private final TreeMap<Long, Commit> commits = new TreeMap<>();
    private final Map<Payload, Long> offsets = new HashMap<>();
    private final Map<Payload, Long> transactionalProducers = new HashMap<>();
    private final Set<Long> abortedByRestore = new HashSet<>();

    /** The number of copies that a commit needs, by the metadata version from which it applies. */
    private final TreeMap<Long, Integer> minCopies = new TreeMap<>();

    /** The brokers that were running at each election that the operator forced, by leader epoch. */
    private final TreeMap<Integer, List<SimulatedBroker>> forcedElections = new TreeMap<>();

    /** The metadata version that a leader had applied when its log first reached an end offset. */
    private final TreeMap<Long, Long> appendVersions = new TreeMap<>();

    /** The offset before which records were deleted with an acknowledgment, by leader epoch. */
    private final TreeMap<Integer, Long> deletions = new TreeMap<>();

    private final long[] highestLogEnds = new long[SimulatedCluster.MAX_BROKERS + 1];

    /** The brokers that have lost their copy since all replicas were last complete. */
    private final Set<Integer> lostCopies = new TreeSet<>();

    /** Records that were lost with an excuse. A follower may still have those in a gap of its leader. */
    private final Set<Map.Entry<Long, Payload>> givenUp = new HashSet<>();

    /** The brokers that have been replicas all along. */
    private final Set<Integer> permanentReplicas = new TreeSet<>();

    /** The latest replica on each broker, unless its files have been damaged since. A restore forgets them. */
    private final Map<Integer, ReplicaObserver> observers = new HashMap<>();

    private int metadataChanges;
    private int lossCount;
    private int diskFailures;
    private int suspectedLosses;
    private int neverEligible;
    private boolean everLost;
    private boolean compacted;
    private long deletableBefore;
    private int latestEpoch;

    /** @param version the metadata version that the leader had applied */
    private record Commit(Payload payload, int leaderEpoch, long version) {}

    PartitionHistory(SimulatedCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
    }

    PartitionHistory copy() {
        PartitionHistory copy = new PartitionHistory(cluster, name);
        copy.commits.putAll(commits);
        copy.offsets.putAll(offsets);
        copy.minCopies.putAll(minCopies);
        copy.forcedElections.putAll(forcedElections);
        copy.appendVersions.putAll(appendVersions);
        copy.deletions.putAll(deletions);
        System.arraycopy(highestLogEnds, 0, copy.highestLogEnds, 0, highestLogEnds.length);
        copy.lostCopies.addAll(lostCopies);
        copy.permanentReplicas.addAll(permanentReplicas);
        copy.givenUp.addAll(givenUp);
        copy.lossCount = lossCount;
        copy.diskFailures = diskFailures;
        copy.suspectedLosses = suspectedLosses;
        copy.neverEligible = neverEligible;
        copy.everLost = everLost;
        copy.compacted = compacted;
        copy.deletableBefore = deletableBefore;
        copy.latestEpoch = latestEpoch;
        return copy;
    }

    void requireCopies(long version, int copies) {
        if (minCopies.isEmpty() || minCopies.lastEntry().getValue() != copies) {
            minCopies.merge(version, copies, Math::min);
        }
    }

    private int minCopiesSince(long version) {
        return Collections.min(minCopies
                .tailMap(Objects.requireNonNullElse(minCopies.floorKey(version), version))
                .values());
    }

    void onMetadataChange() {
        if (++metadataChanges > MAX_METADATA_CHANGES) {
            fail(Kind.ENDLESS_CHANGES, "its leader epoch or ISR has changed " + metadataChanges + " times");
        }
    }

    void onAssignment(List<Integer> replicas) {
        if (minCopies.isEmpty()) {
            permanentReplicas.addAll(replicas);
        }
        permanentReplicas.retainAll(replicas);
        observers.keySet().retainAll(replicas);
    }

    /** Returns the observer of the replica that had these files before. */
    Optional<ReplicaObserver> onOpened(int brokerId, ReplicaObserver observer) {
        return Optional.ofNullable(observers.put(brokerId, observer));
    }

    /** Checks a high watermark against the controller's ISR, which the leader may not know yet. */
    void checkReached(List<Integer> isr, long highWatermark) {
        for (int member : isr) {
            if (highestLogEnds[member] < highWatermark) {
                fail(
                        Kind.INCOMPLETE_ISR_MEMBER,
                        "the high watermark is " + highWatermark + ", but broker " + member
                                + " of the ISR has only reached " + highestLogEnds[member]);
            }
        }
    }

    /** Checks that compaction has waited for the replicas that are slow or down. */
    void checkTombstones(int brokerId, long removedBefore) {
        for (int replica : permanentReplicas) {
            if (highestLogEnds[replica] < removedBefore) {
                fail(
                        Kind.TOMBSTONE_REMOVED_EARLY,
                        "broker " + brokerId + " has removed tombstones or markers up to offset " + removedBefore
                                + ", but broker " + replica + " has only reached " + highestLogEnds[replica]);
            }
        }
    }

    void allowCompaction() {
        compacted = true;
    }

    void allowDeletionBefore(long offset) {
        deletableBefore = Math.max(deletableBefore, offset);
    }

    void onDeleted(int leaderEpoch, long beforeOffset) {
        deletions.merge(leaderEpoch, beforeOffset, Math::max);
    }

    /** Checks that a new leader has none of the records that were deleted since the last unclean election. */
    void checkDeletions(int brokerId, PartitionSnapshot leader, int uncleanEpoch) {
        deletions.headMap(leader.leaderEpoch()).forEach((epoch, offset) -> {
            if (epoch >= uncleanEpoch && leader.logStartOffset() < offset) {
                fail(
                        Kind.DELETED_RECORDS_RETURNED,
                        "broker " + brokerId + " leads from offset " + leader.logStartOffset()
                                + ", although the records before " + offset + " were deleted");
            }
        });
    }

    void onCopyLost(int brokerId) {
        lostCopies.add(brokerId);
        observers.remove(brokerId);
        lossCount++;
        everLost = true;
    }

    /** Called when every replica has all committed records again, so that earlier losses no longer excuse anything. */
    void onFullyReplicated() {
        lostCopies.clear();
        lossCount = 0;
        suspectedLosses = 0;
    }

    /** Records that a broker with a changed disk cannot know whether that disk had a copy. This excuses no lost record. */
    void onLossSuspected(int brokerId) {
        if (!lostCopies.contains(brokerId)) {
            suspectedLosses++;
        }
    }

    boolean hasLostCopy(int brokerId) {
        return lostCopies.contains(brokerId);
    }

    /** Tracks the eligible replicas that a partition has been short of since its creation or an unclean election. */
    void onEligibleReplicas(int count, boolean startsAnew) {
        int shortfall = Math.max(0, minCopiesSince(0) - count);
        neverEligible = startsAnew ? shortfall : Math.min(neverEligible, shortfall);
    }

    void onDiskFailure() {
        diskFailures++;
    }

    void onForcedElection(int leaderEpoch, List<SimulatedBroker> running) {
        forcedElections.put(leaderEpoch, running);
    }

    /** Returns whether more copies were lost than the configs guarantee to survive. */
    boolean exceedsGuarantee() {
        int losses = lossCount + suspectedLosses;
        return losses > 0 && losses + neverEligible + diskFailures >= minCopiesSince(0);
    }

    /** Returns whether the history may have been rewritten since this epoch, so that what happens in it no longer counts. */
    boolean isSuperseded(int leaderEpoch) {
        return forcedElections.higherKey(leaderEpoch) != null || (everLost && leaderEpoch < latestEpoch);
    }

    long committedEnd() {
        return commits.isEmpty() ? 0 : commits.lastKey() + 1;
    }

    void onLogEnd(SimulatedBroker broker, long offset) {
        if (appendVersions.ceilingKey(offset) == null) {
            appendVersions.put(offset, broker.metadata.image().version());
        }
        int brokerId = broker.id();
        highestLogEnds[brokerId] = Math.max(highestLogEnds[brokerId], offset);
    }

    /** Records that a broker has acknowledged a record, or has it below its high watermark. */
    void commit(SimulatedBroker broker, int leaderEpoch, long offset, Payload payload) {
        if (isSuperseded(leaderEpoch) || (everLost && givenUp.contains(Map.entry(offset, payload)))) {
            return;
        }
        long version = Math.min(
                broker.metadata.image().version(),
                Optional.ofNullable(appendVersions.higherEntry(offset))
                        .map(Map.Entry::getValue)
                        .orElse(Long.MAX_VALUE));
        Commit earlier = commits.putIfAbsent(offset, new Commit(payload, leaderEpoch, version));
        if (earlier != null) {
            if (!earlier.payload().equals(payload)) {
                fail(
                        Kind.OFFSET_REUSED,
                        "broker " + broker.id() + " committed " + payload + " at offset " + offset + ", which had "
                                + earlier.payload());
            }
            return;
        }
        if (everLost || !forcedElections.isEmpty()) {
            return;
        }
        long copies = Arrays.stream(highestLogEnds).filter(end -> end > offset).count();
        if (copies < minCopiesSince(version)) {
            fail(
                    Kind.TOO_FEW_COPIES,
                    "broker " + broker.id() + " committed offset " + offset + " with " + copies + " of "
                            + minCopiesSince(version) + " copies");
        }
        Long original = payload.isDeduplicated() ? offsets.put(payload, offset) : null;
        if (original != null && original >= deletableBefore) {
            fail(Kind.RECORD_DUPLICATED, payload + " is at offsets " + original + " and " + offset);
        }
    }

    /**
     * Returns the offsets that were committed before a leader epoch and that a log should have, but does not. A log needs a tombstone
     * or marker for as long as it has the records that it applies to.
     */
    List<Long> missingFrom(PartitionLog log, int beforeEpoch) {
        Map<Long, StoredRecord> present =
                StoredRecord.read(log, 0, Math.min(committedEnd(), log.logEnd().offset()));
        Map<Payload, Long> awaited = new HashMap<>();
        present.values().forEach(record -> record.trackIn(awaited));
        List<Long> missing = new ArrayList<>();
        commits.tailMap(Math.min(log.logStartOffset(), deletableBefore)).forEach((offset, commit) -> {
            StoredRecord found = present.get(offset);
            boolean cleaned = found == null
                    && compacted
                    && (!commit.payload().survivesCompaction()
                            || abortedByRestore.contains(transactionalProducers.get(commit.payload())))
                    && awaited.getOrDefault(commit.payload(), Long.MAX_VALUE) > offset
                    && offset < log.logEnd().offset();
            if (commit.leaderEpoch() < beforeEpoch
                    && !cleaned
                    && (found == null || !commit.payload().equals(found.payload()))) {
                missing.add(offset);
            }
        });
        return missing;
    }

    /** A restore aborts an open transaction with a marker in epoch 0, and a client's marker has epoch 1. */
    void trackTransaction(StoredRecord record) {
        if (record.payload().type() == Payload.Type.COMMITTED) {
            transactionalProducers.put(record.payload(), record.producerId());
        } else if (record.payload().type() == Payload.Type.MARKER && record.producerEpoch() == 0) {
            abortedByRestore.add(record.producerId());
        }
    }

    /** Checks that a new leader has every committed record. Returns whether some were lost with an excuse, and forgets those. */
    boolean onLeader(int brokerId, int leaderEpoch, PartitionLog log, List<Integer> replicas) {
        if (isSuperseded(leaderEpoch)) {
            return false;
        }
        latestEpoch = Math.max(latestEpoch, leaderEpoch);
        List<Long> missing = missingFrom(log, leaderEpoch);
        if (missing.isEmpty()) {
            return false;
        }
        long offset = missing.get(0);
        Commit first = Objects.requireNonNull(commits.get(offset));
        String loss = "broker " + brokerId + " leads in epoch " + leaderEpoch + " without " + missing.size() + " of "
                + commits.size() + " committed records, from offset " + offset;
        var forced = forcedElections.higherEntry(first.leaderEpoch());
        if (forced == null && lossCount < minCopiesSince(first.version())) {
            fail(Kind.RECORD_LOST, loss + "; brokers that lost a copy: " + lostCopies);
        }
        for (int replica : replicas) {
            Machine machine = cluster.machine(replica);
            boolean available = forcedElections.tailMap(first.leaderEpoch(), false).values().stream()
                    .allMatch(running ->
                            machine.broker().filter(running::contains).isPresent());
            if (available
                    && replica != brokerId
                    && hasMore(machine, offset, missing)
                    && !isOutranked(machine, log, first)) {
                fail(Kind.SURVIVING_COPY_IGNORED, loss + ", although " + machine + " has that record");
            }
        }
        missing.forEach(lost -> givenUp.add(
                Map.entry(lost, Objects.requireNonNull(commits.remove(lost)).payload())));
        return true;
    }

    /**
     * Returns whether a machine has a record only from before the leader's log diverged. A third replica committed it later, which
     * no comparison of these two logs can show.
     */
    private static boolean isOutranked(Machine machine, PartitionLog leader, Commit commit) {
        int leaderEpoch = lastEpoch(leader);
        return commit.leaderEpoch() > leaderEpoch
                && machine.broker()
                        .flatMap(broker -> broker.logs.log(leader.topicPartition()))
                        .filter(log -> lastEpoch(log) < leaderEpoch)
                        .isPresent();
    }

    private static int lastEpoch(PartitionLog log) {
        return log.epochOf(log.logEnd().offset() - 1).orElse(-1);
    }

    /** Returns whether a machine's disks have the first record that a leader misses, and all that it has. */
    private boolean hasMore(Machine machine, long firstMissing, List<Long> missing) {
        Map<Long, Payload> stored = new HashMap<>();
        List<SimulatedDisk> disks = new ArrayList<>(machine.mounts().values());
        if (!forcedElections.isEmpty()) {
            // A forced election waits for an offline directory no more than for a stopped broker.
            machine.broker().map(machine::offlineDisks).ifPresent(disks::removeAll);
        }
        for (SimulatedDisk disk : disks) {
            disk.read(name, StoredRecord::isSegment)
                    .values()
                    .forEach(file ->
                            StoredRecord.parse(file).forEach(record -> stored.put(record.offset(), record.payload())));
        }
        return commits.entrySet().stream()
                .filter(entry -> entry.getKey() == firstMissing || !missing.contains(entry.getKey()))
                .allMatch(entry -> entry.getValue().payload().equals(stored.get(entry.getKey())));
    }

    void fail(Kind kind, String message) {
        if (!IGNORED.contains(kind.name())) {
            cluster.scheduler.fail(new Violation(kind, name + ": " + message));
        }
    }
}
