package io.millrace.cluster.metadata;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.quorum.Majority;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Linearizable reads of the metadata, without clocks or disk I/O. A committed entry is in the logs of a majority of the voters. An
 * image therefore has every commit from before a read if a majority, asked after the read began, has no entry beyond that image.
 * The fastest majority decides, so a slow or stopped broker delays nothing. If too few voters report their log, a commit that changes nothing is the proof.
 *
 * <p>At most one request to each voter and one commit are in flight. Reads that begin meanwhile share the next one. Thread-safe
 * because the state is confined to its own context, except for a concurrent map. Bounded by the requests in flight.
 */
public final class QuorumReads {
    /** The request has no content. The response is the version of the last entry in the voter's log, committed or not. */
    private static final PeerRequest<Boolean, Long> LOG_END = new PeerRequest<>("metadata-log-end") {};

    private static final long VOTER_TIMEOUT_MS = 1_000;

    private static final Outcome<ClusterImage> NO_QUORUM = Outcome.refused(
            Reason.SEPARATED,
            "this broker cannot confirm its metadata with a majority of the brokers, so leadership may have moved:"
                    + " refresh metadata from another broker");

    private final Vertx vertx;
    private final Context context;
    private final int nodeId;
    private final Supplier<OptionalLong> logEnd;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final PeerCalls peers;
    private final long timeoutMs;

    /** The read that each caller's context begins after its current task, so that all partitions of a request share it. */
    private final Map<Context, Promise<Outcome<ClusterImage>>> next = new ConcurrentHashMap<>();

    private final Set<Read> waiting = new LinkedHashSet<>();
    private final Set<Integer> asked = new HashSet<>();
    private boolean committing;

    /**
     * Creates the reads of a broker.
     *
     * @param logEnd supplies the version of the last entry in this broker's log, on any thread; empty if the log does not count toward a majority
     * @param timeoutMs how long a read waits for its proof before it fails
     */
    public QuorumReads(
            Vertx vertx,
            int nodeId,
            Supplier<OptionalLong> logEnd,
            ClusterView cluster,
            MetadataCommands metadata,
            PeerCalls peers,
            long timeoutMs) {
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.nodeId = nodeId;
        this.logEnd = logEnd;
        this.cluster = cluster;
        this.metadata = metadata;
        this.peers = peers;
        this.timeoutMs = timeoutMs;
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        return peers.serve(LOG_END, ignored -> Future.succeededFuture(localLogEnd()));
    }

    private Outcome<Long> localLogEnd() {
        OptionalLong version = logEnd.get();
        return version.isPresent()
                ? Outcome.done(version.getAsLong())
                : Outcome.refused(Reason.NODE_NOT_AVAILABLE, "Broker " + nodeId + " has an empty metadata log.");
    }

    /** Returns an image with every commit from before this call, or a retriable error. Completes on the caller's context, and never fails. */
    public Future<Outcome<ClusterImage>> currentImage() {
        ContextInternal caller = (ContextInternal) vertx.getOrCreateContext();
        Promise<Outcome<ClusterImage>> created = caller.promise();
        Promise<Outcome<ClusterImage>> shared = next.putIfAbsent(caller, created);
        if (shared != null) {
            return shared.future();
        }
        caller.runOnContext(afterTask -> {
            next.remove(caller);
            context.runOnContext(ignored -> begin(created));
        });
        return created.future();
    }

    /** Must be called whenever the newest image has advanced. Any thread. */
    public void onCommit() {
        context.runOnContext(ignored -> advance());
    }

    private void begin(Promise<Outcome<ClusterImage>> result) {
        if (cluster.isQuorumLost()) {
            result.complete(NO_QUORUM);
            return;
        }
        Read read = new Read(result);
        read.logEnds.put(nodeId, localLogEnd());
        waiting.add(read);
        advance(List.of(read));
    }

    private void advance() {
        advance(List.copyOf(waiting));
    }

    private void advance(List<Read> reads) {
        if (reads.isEmpty()) {
            return;
        }
        ClusterImage image = cluster.newestImage();
        Set<Integer> voters = image.voters();
        for (Read read : reads) {
            if (read.hasMajorityAtOrBelow(voters, image.version())) {
                read.complete(Outcome.done(image));
            }
        }
        List<Read> open = reads.stream().filter(waiting::contains).toList();
        for (int voter : voters) {
            if (open.stream().anyMatch(read -> !read.logEnds.containsKey(voter)) && asked.add(voter)) {
                ask(voter, List.copyOf(waiting));
            }
        }
        if (!committing && open.stream().anyMatch(read -> read.cannotReachMajority(voters))) {
            commit(List.copyOf(waiting));
        }
    }

    /** A response proves nothing about the reads that began after its request was sent. */
    private void ask(int voter, List<Read> covered) {
        peers.call(voter, LOG_END, true, VOTER_TIMEOUT_MS).onSuccess(response -> {
            asked.remove(voter);
            covered.forEach(read -> read.logEnds.putIfAbsent(voter, response));
            advance();
        });
    }

    private void commit(List<Read> covered) {
        committing = true;
        metadata.submit(state -> new Decision<>(List.of(FeatureLevelDecisions.noOpChange(state)), true))
                .onComplete(ended -> {
                    committing = false;
                    boolean committed = ended.succeeded() && ended.result() instanceof Outcome.Done;
                    Outcome<ClusterImage> outcome = committed ? Outcome.done(cluster.newestImage()) : NO_QUORUM;
                    covered.forEach(read -> read.complete(outcome));
                    advance();
                });
    }

    /** A read that waits for the voters. Compared by identity. */
    private final class Read {
        private final Promise<Outcome<ClusterImage>> result;
        private final Map<Integer, Outcome<Long>> logEnds = new HashMap<>();
        private final long timer = vertx.setTimer(timeoutMs, late -> complete(NO_QUORUM));

        Read(Promise<Outcome<ClusterImage>> result) {
            this.result = result;
        }

        boolean hasMajorityAtOrBelow(Set<Integer> voters, long version) {
            return voters.stream()
                            .filter(voter ->
                                    logEnds.get(voter) instanceof Outcome.Done<Long> end && end.value() <= version)
                            .count()
                    >= Majority.needed(voters);
        }

        boolean cannotReachMajority(Set<Integer> voters) {
            return voters.stream()
                            .filter(voter -> !(logEnds.get(voter) instanceof Outcome.Refused))
                            .count()
                    < Majority.needed(voters);
        }

        void complete(Outcome<ClusterImage> outcome) {
            if (waiting.remove(this)) {
                vertx.cancelTimer(timer);
                result.complete(outcome);
            }
        }
    }
}
