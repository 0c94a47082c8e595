package io.millrace.feature.search.query;

import com.google.common.hash.Hashing;
import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.TimestampRetention;
import io.millrace.feature.search.output.RecordBytes;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.app.BatchValidation;
import io.millrace.http.cluster.RoutedProducers;
import io.millrace.http.records.IncomingRecord;
import io.millrace.http.records.ProduceBatch;
import io.millrace.http.records.RecordPartitioner;
import io.millrace.http.records.RecordProducer;
import io.millrace.http.records.RequestIdentity;
import io.millrace.log.record.RequestProducerIds;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.ConfigService;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the records of a copy once, however often and concurrently the copy is attempted. Confined to one attempt.
 *
 * <p>The records that go from one window of a source partition's offsets to one target partition form a {@link Lane}. Its nth
 * batch has a producer ID of its own, which a log accepts only once, and a last sequence number that encodes the source offset
 * of its last record. An attempt whose batch is rejected thus learns from the producer state where the lane continues. This does not
 * depend on how an earlier attempt formed its batches, or on records that the source has lost since.
 */
final class CopyWriter {
    private static final int WINDOW_BITS = 15;
    private static final int WINDOW_MASK = (1 << WINDOW_BITS) - 1;

    /** Records without a key change their partition after this many offsets. */
    private static final int KEYLESS_RUN = 256;

    /** A lane that is dropped is looked up again. */
    private static final int MAX_CACHED_LANES = 2_048;

    private static final int MAX_CONCURRENT_LOOKUPS = 64;

    /** The services of a target topic. */
    record Dependencies(
            RecordProducer producer,
            RoutedProducers producerStates,
            BatchValidation validation,
            ConfigService configs) {}

    private record LaneKey(int source, long window, int target) {}

    private static final class Lane {
        private final int target;
        private final long hash;
        private int batchCount;

        /** The place in the window of the last record that the target is known to have. */
        private int lastPlace = -1;

        /** The records of the current round that the target does not have yet. */
        private List<Integer> pending = new ArrayList<>();

        Lane(int target, long hash) {
            this.target = target;
            this.hash = hash;
        }
    }

    private final Dependencies dependencies;
    private final SendRequest request;
    private final CopyPosition start;
    private final boolean isResumed;
    private final Clock clock;
    private final Map<LaneKey, Lane> lanes = new HashMap<>();
    private boolean stopped;

    CopyWriter(Dependencies dependencies, SendRequest request, CopyPosition start, boolean isResumed, Clock clock) {
        this.dependencies = dependencies;
        this.request = request;
        this.start = start;
        this.isResumed = isResumed;
        this.clock = clock;
    }

    /** Sends no further batch. */
    void stop() {
        stopped = true;
    }

    /** Stores the matches that the target lacks, or validates them in a dry run, and returns them. One call runs at a time. */
    Future<List<Match>> write(List<Match> matches) {
        if (lanes.size() > MAX_CACHED_LANES) {
            lanes.clear();
        }
        return expiryError(matches)
                .<Future<List<Match>>>map(Future::failedFuture)
                .orElseGet(() -> new Round(matches).run());
    }

    /** A caller that has an event ID has seen the warning of a dry run, or this error. */
    private Optional<RequestRejectedException> expiryError(List<Match> matches) {
        if (isResumed || request.dryRun() || !request.keepsTimestamp()) {
            return Optional.empty();
        }
        var retention = TimestampRetention.of(
                request.target().name(), dependencies.configs().effective(request.target()));
        long nowMs = clock.nowMs();
        return matches.stream()
                .filter(match -> retention.hasExpired(match.timestampMs(), nowMs))
                .findFirst()
                .map(match -> failure(
                        match,
                        new Problem(
                                ProblemCode.BAD_RECORD,
                                retention.describe(match.timestampMs())
                                        + " Raise the target's retention.ms, or omit keep_time. To continue anyway, send"
                                        + " this event's ID in Last-Event-ID.")));
    }

    private static RequestRejectedException failure(Match match, Problem problem) {
        return new RequestRejectedException(
                problem.code(),
                "Cannot copy the record at partition " + match.partition() + ", offset " + match.offset() + ": "
                        + problem.detail());
    }

    /** Increases in the order in which a partition's records are copied. */
    private long rank(Match match) {
        return request.search().order() == SearchOrder.OLDEST ? match.offset() : Long.MAX_VALUE - match.offset();
    }

    private Lane laneOf(Match match, IncomingRecord record) {
        ByteBuffer key = record.key();
        int target = request.keepsPartition()
                ? match.partition()
                : key != null
                        ? RecordPartitioner.ofKey(key, start.partitionCount())
                        : Math.floorMod(match.partition() + match.offset() / KEYLESS_RUN, start.partitionCount());
        return lanes.computeIfAbsent(
                new LaneKey(match.partition(), rank(match) >> WINDOW_BITS, target),
                lane -> new Lane(
                        target,
                        Hashing.sha256()
                                .newHasher()
                                .putLong(start.nonce())
                                .putInt(lane.source())
                                .putLong(lane.window())
                                .hash()
                                .asLong()));
    }

    /** Finds the last batch of a lane, in steps that double while they find one. */
    private Future<Void> lookUp(Lane lane) {
        int[] step = {1};
        return AsyncLoop.whileTrue(() -> dependencies
                .producerStates()
                .find(
                        request.target(),
                        lane.target,
                        RequestProducerIds.ofHash(lane.hash + lane.batchCount + step[0] - 1))
                .map(found -> {
                    boolean more = found.isPresent() || step[0] > 1;
                    found.ifPresent(batch -> {
                        lane.batchCount += step[0];
                        lane.lastPlace = batch.lastSequence() >> WINDOW_BITS;
                    });
                    step[0] = found.isPresent() ? 2 * step[0] : 1;
                    return more;
                }));
    }

    /** One call of {@link #write}. Each of its steps sends the next batch of every lane. */
    private final class Round {
        private final List<Match> matches;
        private final List<IncomingRecord> records = new ArrayList<>();
        private final Set<Lane> unfinished = new LinkedHashSet<>();
        private final List<Match> written = new ArrayList<>();

        Round(List<Match> matches) {
            this.matches = matches;
            for (Match match : matches) {
                IncomingRecord record = RecordBytes.read(match.json(), request.keepsTimestamp());
                Lane lane = laneOf(match, record);
                lane.pending.add(records.size());
                records.add(record);
                unfinished.add(lane);
            }
        }

        Future<List<Match>> run() {
            // Otherwise, a rejected batch shows that a lookup is needed.
            List<Lane> unknown = isResumed && request.dryRun()
                    ? unfinished.stream().filter(lane -> lane.batchCount == 0).toList()
                    : List.of();
            return AsyncLoop.inBatches(unknown, MAX_CONCURRENT_LOOKUPS, CopyWriter.this::lookUp)
                    .compose(known -> AsyncLoop.whileTrue(this::step))
                    .map(written);
        }

        private int place(int index) {
            return (int) rank(matches.get(index)) & WINDOW_MASK;
        }

        private Future<Boolean> step() {
            unfinished.forEach(lane -> lane.pending.removeIf(index -> place(index) <= lane.lastPlace));
            unfinished.removeIf(lane -> lane.pending.isEmpty());
            if (unfinished.isEmpty()) {
                return Future.succeededFuture(false);
            }
            if (stopped) {
                throw new RequestRejectedException(ProblemCode.BAD_REQUEST, "The client has disconnected.");
            }
            TopicRegistration topic = request.target();
            ProduceBatch.Target target = new ProduceBatch.Target(
                    topic, dependencies.configs().effective(topic).maxMessageBytes(), clock.nowMs(), Optional.empty());
            Map<Lane, ProduceBatch> batches = new LinkedHashMap<>();
            List<Integer> order = new ArrayList<>();
            for (Lane lane : unfinished) {
                // Last sequence numbers are further apart than a batch is long, so no batch can continue another.
                ProduceBatch batch = ProduceBatch.first(
                        target,
                        lane.target,
                        records,
                        lane.pending,
                        lane.batchCount,
                        last -> Optional.of(
                                new RequestIdentity(lane.hash, (place(last) << WINDOW_BITS) | WINDOW_MASK, 1)));
                batches.put(lane, batch.at(order.size()));
                order.addAll(batch.indexes());
            }
            return (request.dryRun() ? validate(batches, order) : append(batches, order)).map(true);
        }

        private Future<Void> validate(Map<Lane, ProduceBatch> batches, List<Integer> order) {
            return dependencies
                    .validation()
                    .validate(
                            request.target(),
                            List.copyOf(batches.values()),
                            (index, problem) -> failure(order.get(index), problem))
                    .onSuccess(valid -> batches.forEach(this::accept));
        }

        private Future<Void> append(Map<Lane, ProduceBatch> batches, List<Integer> order) {
            return dependencies
                    .producer()
                    .append(request.target(), List.copyOf(batches.values()))
                    .compose(outcomes -> {
                        Map<Lane, Problem> conflicts = new LinkedHashMap<>();
                        batches.forEach((lane, batch) -> {
                            if (!(outcomes.get(batch.indexes().get(0)) instanceof Outcome.Refused<?> refused)) {
                                accept(lane, batch);
                            } else if (refused.error().reason() == Reason.OUT_OF_ORDER_SEQUENCE) {
                                conflicts.put(lane, Problems.of(refused.error()));
                            } else {
                                throw failure(order.get(batch.indexes().get(0)), Problems.of(refused.error()));
                            }
                        });
                        return AsyncLoop.inBatches(
                                List.copyOf(conflicts.entrySet()),
                                MAX_CONCURRENT_LOOKUPS,
                                conflict -> catchUp(conflict.getKey(), conflict.getValue()));
                    });
        }

        private Future<?> catchUp(Lane lane, Problem conflict) {
            int before = lane.batchCount;
            return lookUp(lane).map(known -> {
                if (lane.batchCount == before) {
                    throw failure(lane.pending.get(0), conflict);
                }
                return lane;
            });
        }

        private void accept(Lane lane, ProduceBatch batch) {
            List<Integer> stored = lane.pending.subList(0, batch.indexes().size());
            stored.forEach(index -> written.add(matches.get(index)));
            lane.lastPlace = place(stored.get(stored.size() - 1));
            lane.batchCount += request.dryRun() ? 0 : 1;
            lane.pending = new ArrayList<>(lane.pending.subList(stored.size(), lane.pending.size()));
        }

        private RequestRejectedException failure(int index, Problem problem) {
            return CopyWriter.failure(matches.get(index), problem);
        }
    }
}
