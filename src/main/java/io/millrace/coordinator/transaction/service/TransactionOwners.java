package io.millrace.coordinator.transaction.service;

import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import io.millrace.common.Clock;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the client that last initialized each transactional ID coordinated here, or began or ended a transaction with
 * it. Not persisted: the coordinator broadcasts it, and a broker uses it if it becomes the next coordinator.
 *
 * <p>Owned by one event loop; any thread may call it. Bounded: the least recently used IDs are evicted first, and unused ones expire.
 */
public final class TransactionOwners {
    static final String ADDRESS = "millrace.transaction-owners";
    private static final int MAX_IDS = 10_000;

    /** The default of {@code transactional.id.expiration.ms}. */
    private static final Duration MAX_IDLE = Duration.ofDays(7);

    private static final int MAX_ID_CHARS = 1_000;
    private static final int SHOWN_CLIENT_CHARS = 200;

    private final ClusterView cluster;
    private final int nodeId;
    private final EventBus events;
    private final Context context;
    private final Map<String, OwnerEntry> seen;

    /** A client, as identified by its requests. */
    public record Owner(String clientId, String clientHost) {
        public Owner {
            clientId = clientId.substring(0, Math.min(clientId.length(), SHOWN_CLIENT_CHARS));
        }
    }

    /** An owner and the coordinator epoch in which it was seen. */
    private record OwnerEntry(Owner owner, int coordinatorEpoch) {
        /** After more than one epoch change, an owner in between may have been missed. */
        boolean isValidIn(int term) {
            return term == coordinatorEpoch || term == coordinatorEpoch + 1;
        }
    }

    /** Creates the tracker for one broker. */
    public TransactionOwners(Vertx vertx, ClusterView cluster, int nodeId, Clock clock) {
        this(vertx, cluster, nodeId, clock, MAX_IDS);
    }

    TransactionOwners(Vertx vertx, ClusterView cluster, int nodeId, Clock clock, int maxIds) {
        this.cluster = cluster;
        this.nodeId = nodeId;
        this.events = vertx.eventBus();
        this.context = vertx.getOrCreateContext();
        this.seen = CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumSize(maxIds)
                .expireAfterAccess(MAX_IDLE)
                .ticker(new Ticker() {
                    @Override
                    public long read() {
                        return clock.nowMs() * Clock.NANOS_PER_MS; // Transactional IDs expire by the wall clock too.
                    }
                })
                .<String, OwnerEntry>build()
                .asMap();
        events.<JsonObject>consumer(ADDRESS, message -> onBroadcast(message.body()));
    }

    /**
     * Records the owner of an ID and notifies the other brokers of a change. Ignored unless this broker coordinates the
     * ID.
     */
    public void recordOwner(String transactionalId, Owner owner) {
        if (transactionalId.length() > MAX_ID_CHARS) {
            return; // Entries this long would break the memory bound.
        }
        coordinatorEpochOf(transactionalId)
                .ifPresent(term -> context.runOnContext(write -> {
                    OwnerEntry now = new OwnerEntry(owner, term);
                    if (!now.equals(seen.put(transactionalId, now))) {
                        broadcast(transactionalId, now);
                    }
                }));
    }

    /** Fire and forget: if the message is lost, the owner is shown as unknown after the coordinator moves. */
    private void broadcast(String transactionalId, OwnerEntry now) {
        events.publish(
                ADDRESS,
                new JsonObject()
                        .put("id", transactionalId)
                        .put("node", nodeId)
                        .put("client_id", now.owner().clientId())
                        .put("client_host", now.owner().clientHost())
                        .put("term", now.coordinatorEpoch()));
    }

    private void onBroadcast(JsonObject message) {
        if (Integer.valueOf(nodeId).equals(message.getInteger("node"))) {
            return; // This broker's own message arrives late and could overwrite a newer owner.
        }
        Owner owner = new Owner(message.getString("client_id"), message.getString("client_host"));
        OwnerEntry theirs = new OwnerEntry(owner, message.getInteger("term"));
        context.runOnContext(write -> seen.merge(
                message.getString("id"),
                theirs,
                (known, received) -> known.coordinatorEpoch() > received.coordinatorEpoch() ? known : received));
    }

    /** Returns the owners of the given IDs, omitting unknown ones. */
    public Future<Map<String, Owner>> of(Collection<String> transactionalIds) {
        Promise<Map<String, Owner>> found = Promise.promise();
        context.runOnContext(read -> {
            Map<String, Owner> owners = new HashMap<>();
            for (String id : transactionalIds) {
                OwnerEntry known = seen.get(id);
                if (known != null
                        && coordinatorEpochOf(id).filter(known::isValidIn).isPresent()) {
                    owners.put(id, known.owner());
                }
            }
            found.complete(owners);
        });
        return found.future();
    }

    /**
     * Returns the epoch in which this broker coordinates an ID. An owner from another epoch may have been replaced
     * elsewhere.
     */
    private Optional<Integer> coordinatorEpochOf(String transactionalId) {
        return cluster.image()
                .topic(InternalTopics.TRANSACTION_STATE)
                .map(topic -> topic.partitions()
                        .get(ShardHash.partitionOf(
                                transactionalId, topic.partitions().size())))
                .filter(shard -> shard.leader() == nodeId)
                .map(PartitionRegistration::leaderEpoch);
    }
}
