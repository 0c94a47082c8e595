package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.http.HttpMemory;
import io.millrace.log.record.RecordSlice;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Routes reads to the partition leaders. Thread-safe because it has no state of its own.
 *
 * <p>A read returns the available data immediately. Waiting for data is a separate step that holds no records in
 * memory. A wait across several brokers is split into short rounds, because outstanding requests cannot be canceled.
 */
public final class RoutedReads {
    private static final int WAIT_SLICE_MS = 200;
    /** The byte count for an error, so that the following read reports it. */
    private static final int ERROR_BYTES = 1;

    private static final int RESPONSE_GRACE_MS = 2_000;

    private final FetchService local;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;
    private final Clock clock;

    public RoutedReads(FetchService local, ClusterView cluster, PeerCalls peers, int nodeId, Clock clock) {
        this.local = local;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
        this.clock = clock;
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        return Future.all(
                        peers.serve(ReadRpc.KIND, command -> readHere(command).map(Outcome::done)),
                        peers.serve(ReadRpc.AWAIT, command -> awaitHere(command).map(Outcome::done)))
                .mapEmpty();
    }

    /**
     * Waits until a read would return the command's minimum bytes or fail, or until the command's maximum wait expires.
     *
     * @return the number of readable bytes, with an error counting as one byte; 0 if there is nothing to read
     */
    public Future<Integer> await(FetchCommand command) {
        return awaitInSlices(groups(command), command, clock.nowNanos() + command.maxWaitMs() * 1_000_000L);
    }

    private Future<Integer> awaitInSlices(PeerSplit<PartitionRead> groups, FetchCommand command, long deadlineNanos) {
        long leftMs = Math.max(0, (deadlineNanos - clock.nowNanos()) / 1_000_000);
        boolean alone = groups.parts().size() == 1;
        return awaitFirstData(groups, command, (int) (alone ? leftMs : Math.min(leftMs, WAIT_SLICE_MS)))
                .compose(bytes -> bytes > 0 || leftMs == 0
                        ? Future.succeededFuture(bytes)
                        : awaitInSlices(groups, command, deadlineNanos));
    }

    /** Returns the result of the first broker that has data within the wait time, without waiting for the others. */
    private Future<Integer> awaitFirstData(PeerSplit<PartitionRead> groups, FetchCommand command, int waitMs) {
        Promise<Integer> heard = Promise.promise();
        List<Future<?>> calls = new ArrayList<>();
        groups.parts()
                .forEach((node, reads) -> calls.add(
                        awaitOn(node, part(groups, command, reads, waitMs)).onSuccess(bytes -> {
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
                : peers.call(node, ReadRpc.AWAIT, command, command.maxWaitMs() + RESPONSE_GRACE_MS)
                        .map(outcome -> outcome instanceof Outcome.Done<Integer> done ? done.value() : ERROR_BYTES);
    }

    private Future<Integer> awaitHere(FetchCommand command) {
        return local.fetch(command)
                .map(outcomes ->
                        outcomes.stream().mapToInt(RoutedReads::sizeBytes).sum());
    }

    /** Also closes the fetched data. */
    private static int sizeBytes(Outcome<FetchedPartition> outcome) {
        if (!(outcome instanceof Outcome.Done<FetchedPartition> done)) {
            return ERROR_BYTES;
        }
        try (RecordSlice slice = done.value().records()) {
            return slice.sizeBytes();
        }
    }

    /** Reads the available data of each partition. Returns one outcome per read, in order. */
    public Future<List<Outcome<InMemoryFetchResult>>> read(FetchCommand command) {
        PeerSplit<PartitionRead> groups = groups(command);
        return groups.send((node, reads) -> readOn(node, part(groups, command, reads, 0)), Outcome.Refused::new);
    }

    /** Waits, reads and builds a response. Memory is reserved only once data is available. */
    public <T> Future<T> read(
            FetchCommand command,
            HttpMemory.Reservation memory,
            Function<List<Outcome<InMemoryFetchResult>>, T> answer) {
        return await(command)
                .compose(bytes -> memory.forResponse(bytes, () -> read(command).map(answer)));
    }

    private PeerSplit<PartitionRead> groups(FetchCommand command) {
        ClusterImage image = cluster.image();
        return new PeerSplit<>(
                command.reads(),
                read -> Outcome.done(Leaders.orLocal(image, nodeId, read.topicId(), read.topic(), read.partition())));
    }

    private static FetchCommand part(
            PeerSplit<PartitionRead> groups, FetchCommand command, List<PartitionRead> reads, int waitMs) {
        int maxBytes = Math.max(1, command.maxBytes() / groups.parts().size());
        return new FetchCommand(command.isolation(), command.minBytes(), maxBytes, waitMs, reads);
    }

    private Future<Outcome<List<Outcome<InMemoryFetchResult>>>> readOn(int node, FetchCommand command) {
        return node == nodeId
                ? readHere(command).map(Outcome::done)
                : peers.call(node, ReadRpc.KIND, command, command.maxWaitMs() + RESPONSE_GRACE_MS);
    }

    private Future<List<Outcome<InMemoryFetchResult>>> readHere(FetchCommand command) {
        return local.fetch(command)
                .map(outcomes -> outcomes.stream().map(RoutedReads::inMemory).toList());
    }

    /** Copies the fetched data from its file into memory and closes the slice. */
    private static Outcome<InMemoryFetchResult> inMemory(Outcome<FetchedPartition> outcome) {
        if (!(outcome instanceof Outcome.Done<FetchedPartition> done)) {
            return outcome.propagate();
        }
        FetchedPartition found = done.value();
        try (RecordSlice slice = found.records()) {
            return Outcome.done(new InMemoryFetchResult(
                    found.highWatermark(),
                    found.lastStableOffset(),
                    found.logStartOffset(),
                    found.abortedTransactions(),
                    RecordSlice.copyOf(slice)));
        } catch (IOException failure) {
            return Outcome.refused(
                    OperationError.Reason.STORAGE_ERROR, "Failed to read records: " + failure.getMessage());
        }
    }
}
