package io.millrace.partition.service;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.PeerSplit;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.ReaderId;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.retention.ReaderHold;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the offsets that this broker sees as a group coordinator or a follower to the {@link ReaderHold} of each partition's leader.
 *
 * <p>Thread-safe because its collections are concurrent. Each leader has at most one request in flight, and an offset stays unsent
 * until a leader has acknowledged it.
 */
public final class ReaderPositions {
    private static final Logger log = LoggerFactory.getLogger(ReaderPositions.class);

    static final PeerRequest<List<Position>, Boolean> KIND = new PeerRequest<>("reader-positions") {};

    private static final long INTERVAL_MS = 1_000;
    private static final long TIMEOUT_MS = 3_000;
    private static final int MAX_REQUEST_POSITIONS = 5_000;

    /** Further readers are anonymous, so that each partition adds at most one more entry. */
    private static final int MAX_UNSENT = 10_000;

    private final int nodeId;
    private final long graceMs;
    private final HostedPartitions partitions;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final Map<Reader, Long> unsent = new ConcurrentHashMap<>();
    private final Set<Integer> busyLeaders = ConcurrentHashMap.newKeySet();
    private volatile boolean isUrgent;

    record Reader(PartitionId partition, ReaderId id) {}

    record Position(Reader reader, long offset) {}

    public ReaderPositions(
            int nodeId, long graceMs, HostedPartitions partitions, ClusterView cluster, PeerCalls peers) {
        this.nodeId = nodeId;
        this.graceMs = graceMs;
        this.partitions = partitions;
        this.cluster = cluster;
        this.peers = peers;
    }

    /** Starts to send and receive, and returns an action that stops sending. */
    public Runnable start(Vertx vertx) {
        TimedWait.await("the handler of reader positions to start", peers.serve(KIND, positions -> {
            positions.forEach(this::apply);
            return Future.succeededFuture(Outcome.done(true));
        }));
        partitions.onFollowerRead(this::add);
        long timer = vertx.setPeriodic(INTERVAL_MS, _ -> send());
        return () -> vertx.cancelTimer(timer);
    }

    /** Records the offset at which a group continues in a partition of a topic or a view. */
    public void addCommitted(ReaderId group, TopicPartition partition, long offset) {
        ClusterImage image = cluster.image();
        image.topic(partition.topic())
                .map(topic -> new PartitionId(image.logIdOf(topic), partition.partition()))
                .ifPresent(id -> add(id, group, offset));
    }

    /** Keeps the committed offset of a partition that a member owns, which may take long to process what it has fetched. */
    public void renew(ReaderId group, TopicPartition partition, long offset, long sinceCommitMs) {
        if (graceMs > 0 && sinceCommitMs >= graceMs / 4) {
            addCommitted(group, partition, offset);
        }
    }

    /** Sends without waiting for the next interval, because no fetch has preceded an offset that was reset. */
    public void sendNow() {
        isUrgent = true;
        send();
    }

    private void add(PartitionId partition, ReaderId id, long offset) {
        Reader reader = new Reader(partition, id);
        if (leaderOf(reader).fold(leader -> leader == nodeId, _ -> false)) {
            apply(new Position(reader, offset));
        } else {
            boolean fits = unsent.size() < MAX_UNSENT || unsent.containsKey(reader);
            unsent.merge(fits ? reader : new Reader(partition, ReaderId.ANONYMOUS), offset, Math::min);
        }
    }

    /** Offsets of a partition without a leader are dropped, because a new leader keeps all records for the grace period. */
    private void send() {
        unsent.keySet().removeIf(reader -> leaderOf(reader) instanceof Outcome.Refused);
        List<Position> all = unsent.entrySet().stream()
                .map(entry -> new Position(entry.getKey(), entry.getValue()))
                .toList();
        Map<Integer, List<Position>> byLeader = new PeerSplit<>(all, each -> leaderOf(each.reader())).parts();
        isUrgent &= byLeader.keySet().stream().anyMatch(busyLeaders::contains);
        byLeader.forEach((leader, positions) -> {
            if (busyLeaders.add(leader)) {
                send(leader, positions);
            }
        });
    }

    private void send(int leader, List<Position> positions) {
        List<Position> sent = positions.subList(0, Math.min(positions.size(), MAX_REQUEST_POSITIONS));
        peers.call(leader, KIND, sent, TIMEOUT_MS).onSuccess(outcome -> {
            if (outcome instanceof Outcome.Refused<Boolean> refused) {
                log.debug("Failed to send reader positions to broker {}. Retrying: {}", leader, refused.error());
                busyLeaders.remove(leader);
                return;
            }
            sent.forEach(position -> unsent.remove(position.reader(), position.offset()));
            busyLeaders.remove(leader);
            if (isUrgent || sent.size() < positions.size()) {
                send();
            }
        });
    }

    private void apply(Position position) {
        PartitionId id = position.reader().partition();
        partitions
                .find(id.topicId(), id.partition())
                .filter(hosted -> position.offset() >= hosted.firstOffset())
                .map(HostedPartition::readers)
                .ifPresent(readers -> readers.onRead(position.reader().id(), position.offset()));
    }

    private Outcome<Integer> leaderOf(Reader reader) {
        return cluster.image()
                .leaderOf(reader.partition().topicId(), reader.partition().partition());
    }
}
