package io.millrace.http.cluster;

import io.millrace.cluster.ClusterView;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.common.Refusal.Reason;
import io.millrace.coordinator.share.Acknowledgement;
import io.millrace.coordinator.share.AcquiredRun;
import io.millrace.http.cluster.LeaderGroups.Place;
import io.millrace.peer.PeerCalls;
import io.millrace.record.RecordSlice;
import io.millrace.share.SharePlace;
import io.millrace.share.ShareReply;
import io.millrace.share.ShareVisit;
import io.millrace.share.ShareVisits;
import io.millrace.share.ShareWishes;
import io.millrace.share.SharedRecords;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Share consumers of HTTP at the leaders of their partitions, wherever those are. Thread-safe because it has no state of its own. */
public final class RoutedShares {
    private static final int ANSWER_GRACE_MS = 7_000;
    private static final int BATCH_SIZE = 500;

    private final ShareVisits own;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;

    public RoutedShares(ShareVisits own, ClusterView cluster, PeerCalls peers, int nodeId) {
        this.own = own;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /**
     * What a consumer got and heard. Immutable.
     *
     * @param lockMs how long what it got belongs to it
     * @param acknowledged what became of its acknowledgements; no refusal means that they are kept
     */
    public record Visited(
            int lockMs, Map<SharePlace, Optional<Refusal>> acknowledged, List<VisitedPartition> partitions) {}

    /**
     * Records of one partition. Immutable by convention: nobody writes the buffer.
     *
     * @param batches may hold more than was acquired
     */
    public record VisitedPartition(SharePlace place, ByteBuffer batches, List<AcquiredRun> acquired) {}

    /** Exactly as many records as are wanted, and no more. */
    public static ShareWishes wishes(int maxWaitMs, int maxBytes, int maxRecords) {
        return new ShareWishes(maxWaitMs, 1, maxBytes, maxRecords, BATCH_SIZE, true);
    }

    /** Answers the other nodes. */
    public Future<Void> serve() {
        Future<Void> reopening = peers.serve(
                ReopenCall.KIND, call -> own.reopen(call.groupId(), call.place(), call.offsets(), call.times()));
        return reopening.compose(served -> peers.serve(ShareCall.KIND, call -> {
            if (call.leaves()) {
                own.leave(call.visit().groupId(), call.visit().memberId());
                return Future.succeededFuture(Outcome.done(nothing()));
            }
            return visitHere(call.visit(), call.wishes()).map(Outcome::done);
        }));
    }

    private static Visited nothing() {
        return new Visited(0, Map.of(), List.of());
    }

    /** How many nodes lead these partitions. */
    public int leaders(List<SharePlace> places) {
        return byLeader(places).size();
    }

    /** Does what a consumer says, and gets it records; with several leaders, each has its share of the wishes. */
    public Future<Visited> visit(ShareVisit visit, ShareWishes wishes) {
        Set<SharePlace> all = new LinkedHashSet<>(visit.places());
        all.addAll(visit.acknowledgements().keySet());
        Map<Integer, List<SharePlace>> leaders = byLeader(List.copyOf(all));
        ShareWishes part = wishes(
                wishes.maxWaitMs(),
                parts(wishes.maxBytes(), leaders.size()),
                parts(wishes.maxRecords(), leaders.size()));
        List<Future<Visited>> asked = new ArrayList<>();
        leaders.forEach((node, places) -> asked.add(visitOn(node, part(visit, places), part)));
        return Future.join(asked)
                .map(done -> together(asked.stream().map(Future::result).toList()));
    }

    private static int parts(int whole, int count) {
        return whole == 0 ? 0 : Math.max(1, whole / Math.max(1, count));
    }

    private static ShareVisit part(ShareVisit visit, List<SharePlace> places) {
        Map<SharePlace, List<Acknowledgement>> said = new HashMap<>(visit.acknowledgements());
        said.keySet().retainAll(new HashSet<>(places));
        return new ShareVisit(
                visit.groupId(),
                visit.memberId(),
                visit.client(),
                visit.places().stream().filter(places::contains).toList(),
                said);
    }

    private static Visited together(List<Visited> answers) {
        Map<SharePlace, Optional<Refusal>> acknowledged = new LinkedHashMap<>();
        List<VisitedPartition> partitions = new ArrayList<>();
        int lockMs = 0;
        for (Visited answer : answers) {
            lockMs = Math.max(lockMs, answer.lockMs());
            acknowledged.putAll(answer.acknowledged());
            partitions.addAll(answer.partitions());
        }
        return new Visited(lockMs, acknowledged, partitions);
    }

    /** The consumer is gone: what it has is for others at once. */
    public void leave(String groupId, String memberId, List<SharePlace> places) {
        ShareVisit goodbye = new ShareVisit(groupId, memberId, "", List.of(), Map.of());
        byLeader(places).keySet().forEach(node -> {
            if (node == nodeId) {
                own.leave(groupId, memberId);
            } else {
                // One that does not hear of it finds out when the locks are over.
                peers.call(node, ShareCall.KIND, new ShareCall(goodbye, ShareWishes.NOTHING, true), ANSWER_GRACE_MS);
            }
        });
    }

    /** Has a group work on settled records again; the first offset that is there still. */
    public Future<Outcome<Long>> reopen(String groupId, SharePlace place, List<Long> offsets, int times) {
        int leader = byLeader(List.of(place)).keySet().iterator().next();
        return leader == nodeId
                ? own.reopen(groupId, place, offsets, times)
                : peers.call(leader, ReopenCall.KIND, new ReopenCall(groupId, place, offsets, times), ANSWER_GRACE_MS);
    }

    private Map<Integer, List<SharePlace>> byLeader(List<SharePlace> places) {
        Map<Integer, List<SharePlace>> leaders = new LinkedHashMap<>();
        for (SharePlace place : places) {
            int leader =
                    LeaderGroups.leaderOf(cluster.image(), nodeId, new Place(place.topicId(), "", place.partition()));
            leaders.computeIfAbsent(leader, node -> new ArrayList<>()).add(place);
        }
        return leaders;
    }

    private Future<Visited> visitOn(int node, ShareVisit visit, ShareWishes wishes) {
        if (node == nodeId) {
            return visitHere(visit, wishes);
        }
        return peers.call(
                        node, ShareCall.KIND, new ShareCall(visit, wishes, false), wishes.maxWaitMs() + ANSWER_GRACE_MS)
                .map(outcome -> outcome instanceof Outcome.Done<Visited> done
                        ? done.value()
                        : unanswered(visit, ((Outcome.Refused<Visited>) outcome).refusal()));
    }

    private static Visited unanswered(ShareVisit visit, Refusal refusal) {
        Map<SharePlace, Optional<Refusal>> acknowledged = new LinkedHashMap<>();
        visit.acknowledgements().keySet().forEach(place -> acknowledged.put(place, Optional.of(refusal)));
        return new Visited(0, acknowledged, List.of());
    }

    private Future<Visited> visitHere(ShareVisit visit, ShareWishes wishes) {
        return own.visit(visit, wishes).map(RoutedShares::inMemory);
    }

    /** Partitions that have nothing to give are left out, whatever the reason: the next visit asks again. */
    private static Visited inMemory(ShareReply reply) {
        List<VisitedPartition> partitions = new ArrayList<>();
        Map<SharePlace, Optional<Refusal>> acknowledged = new LinkedHashMap<>(reply.acknowledged());
        for (SharedRecords records : reply.records()) {
            try (RecordSlice slice = records.records()) {
                if (!records.acquired().isEmpty()) {
                    partitions.add(
                            new VisitedPartition(records.place(), RecordSlice.copyOf(slice), records.acquired()));
                }
            } catch (IOException unreadable) {
                // Their locks end, and they come again; an acknowledgement has an answer of its own.
                acknowledged.putIfAbsent(
                        records.place(),
                        Optional.of(new Refusal(
                                Reason.STORAGE_ERROR, "Failed to read records: " + unreadable.getMessage())));
            }
        }
        return new Visited(reply.lockMs(), acknowledged, partitions);
    }
}
