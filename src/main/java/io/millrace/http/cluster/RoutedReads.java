package io.millrace.http.cluster;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.http.HttpMemory;
import io.millrace.http.cluster.LeaderGroups.Place;
import io.millrace.peer.PeerCalls;
import io.millrace.record.RecordSlice;
import io.millrace.service.data.FetchCommand;
import io.millrace.service.data.FetchCommand.PartitionRead;
import io.millrace.service.data.FetchService;
import io.millrace.service.data.FetchedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads partitions wherever they are led. Thread-safe because it has no state of its own.
 *
 * <p>A read takes what is there; who wants to wait for more waits first, which holds no records in memory. Over several nodes
 * that is done in short turns, because nobody can take the other questions back.
 */
public final class RoutedReads {
    private static final int TURN_MS = 200;
    /** What a refusal counts as, for the read is to say why. */
    private static final int REFUSED = 1;

    private static final int ANSWER_GRACE_MS = 2_000;

    private final FetchService own;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;
    private final Clock clock;

    public RoutedReads(FetchService own, ClusterView cluster, PeerCalls peers, int nodeId, Clock clock) {
        this.own = own;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
        this.clock = clock;
    }

    /** Answers the other nodes. */
    public Future<Void> serve() {
        return Future.all(
                        peers.serve(ReadCall.KIND, command -> readHere(command).map(Outcome::done)),
                        peers.serve(
                                ReadCall.AWAIT, command -> awaitHere(command).map(Outcome::done)))
                .mapEmpty();
    }

    /**
     * Waits until a read would find as much as the command wants at least, or would be refused, and no longer than the command says.
     *
     * @return how many bytes a read would find, and as good as one where it would be refused; 0 when there is nothing to read
     */
    public Future<Integer> await(FetchCommand command) {
        return awaitInTurns(groups(command), command, clock.nowNanos() + command.maxWaitMs() * 1_000_000L);
    }

    private Future<Integer> awaitInTurns(LeaderGroups groups, FetchCommand command, long deadlineNanos) {
        long leftMs = Math.max(0, (deadlineNanos - clock.nowNanos()) / 1_000_000);
        boolean alone = groups.indexesByNode().size() == 1;
        return news(groups, command, (int) (alone ? leftMs : Math.min(leftMs, TURN_MS)))
                .compose(bytes -> bytes > 0 || leftMs == 0
                        ? Future.succeededFuture(bytes)
                        : awaitInTurns(groups, command, deadlineNanos));
    }

    /** What the first node has that has something within a time. Those that wait still are not waited for. */
    private Future<Integer> news(LeaderGroups groups, FetchCommand command, int waitMs) {
        Promise<Integer> heard = Promise.promise();
        List<Future<?>> calls = new ArrayList<>();
        groups.indexesByNode()
                .forEach((node, indexes) -> calls.add(
                        awaitOn(node, part(groups, command, indexes, waitMs)).onSuccess(bytes -> {
                            if (bytes > 0) {
                                heard.tryComplete(bytes);
                            }
                        })));
        Future.join(calls).onComplete(turn -> heard.tryComplete(0));
        return heard.future();
    }

    private Future<Integer> awaitOn(int node, FetchCommand command) {
        return node == nodeId
                ? awaitHere(command)
                : peers.call(node, ReadCall.AWAIT, command, command.maxWaitMs() + ANSWER_GRACE_MS)
                        .map(outcome -> outcome instanceof Outcome.Done<Integer> done ? done.value() : REFUSED);
    }

    private Future<Integer> awaitHere(FetchCommand command) {
        return own.fetch(command)
                .map(outcomes ->
                        outcomes.stream().mapToInt(RoutedReads::sizeBytes).sum());
    }

    /** Closes what was found. */
    private static int sizeBytes(Outcome<FetchedPartition> outcome) {
        if (!(outcome instanceof Outcome.Done<FetchedPartition> done)) {
            return REFUSED;
        }
        try (RecordSlice slice = done.value().records()) {
            return slice.sizeBytes();
        }
    }

    /** Reads what is there of each partition; one outcome for each read, in the same order. */
    public Future<List<Outcome<ReadPartition>>> read(FetchCommand command) {
        LeaderGroups groups = groups(command);
        return groups.ask((node, indexes) -> readOn(node, part(groups, command, indexes, 0)));
    }

    /** Waits, reads, and makes an answer of what was found; takes memory only once there is something. */
    public <T> Future<T> read(
            FetchCommand command, HttpMemory memory, Function<List<Outcome<ReadPartition>>, T> answer) {
        return await(command) // The same records are there twice for a moment: as batches, and in the answer.
                .compose(bytes -> memory.during(2L * bytes, () -> read(command).map(answer)));
    }

    private LeaderGroups groups(FetchCommand command) {
        return LeaderGroups.of(
                cluster.image(),
                nodeId,
                command.reads().stream()
                        .map(read -> new Place(read.topicId(), read.topic(), read.partition()))
                        .toList());
    }

    private static FetchCommand part(LeaderGroups groups, FetchCommand command, List<Integer> indexes, int waitMs) {
        List<PartitionRead> reads = indexes.stream().map(command.reads()::get).toList();
        int maxBytes = Math.max(1, command.maxBytes() / groups.indexesByNode().size());
        return new FetchCommand(command.isolation(), command.minBytes(), maxBytes, waitMs, reads);
    }

    private Future<List<Outcome<ReadPartition>>> readOn(int node, FetchCommand command) {
        if (node == nodeId) {
            return readHere(command);
        }
        return peers.call(node, ReadCall.KIND, command, command.maxWaitMs() + ANSWER_GRACE_MS)
                .map(outcome -> Outcomes.spread(outcome, command.reads().size()));
    }

    private Future<List<Outcome<ReadPartition>>> readHere(FetchCommand command) {
        return own.fetch(command)
                .map(outcomes -> outcomes.stream().map(RoutedReads::inMemory).toList());
    }

    /** Copies what was found out of its file; closes the slice. */
    private static Outcome<ReadPartition> inMemory(Outcome<FetchedPartition> outcome) {
        if (!(outcome instanceof Outcome.Done<FetchedPartition> done)) {
            return new Outcome.Refused<>(((Outcome.Refused<FetchedPartition>) outcome).refusal());
        }
        FetchedPartition found = done.value();
        try (RecordSlice slice = found.records()) {
            return Outcome.done(new ReadPartition(
                    found.highWatermark(),
                    found.lastStableOffset(),
                    found.logStartOffset(),
                    found.aborted(),
                    RecordSlice.copyOf(slice)));
        } catch (IOException failure) {
            return Outcome.refused(Refusal.Reason.STORAGE_ERROR, "Failed to read records: " + failure.getMessage());
        }
    }
}
