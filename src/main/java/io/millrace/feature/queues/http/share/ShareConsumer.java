package io.millrace.feature.queues.http.share;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.http.share.RoutedShares.AcquiredPartition;
import io.millrace.feature.queues.http.share.RoutedShares.Visited;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.http.AsyncLoop;
import io.millrace.http.CallerPermissions;
import io.millrace.http.HttpMemory;
import io.millrace.http.PollDeadline;
import io.millrace.http.PollSequencer;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.http.decoding.RecordFormatConverter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The share consumer instance of an HTTP client. Owned by the hub's context. */
final class ShareConsumer {
    private static final Logger log = LoggerFactory.getLogger(ShareConsumer.class);

    /**
     * The fetch wait with several leaders. It is short because records from one leader wait for the others to respond.
     */
    private static final long TURN_OF_SEVERAL_MS = 100;

    /** Records beyond the limit have to be fetched again, so it leaves room for JSON and decompression. */
    private static final int MIN_RESPONSE_LIMIT_BYTES = 4 << 20;

    final String groupId;
    final String name;
    final ShareSettings settings;
    final ShareMembership membership;
    /** The config as the client sent it. */
    private final JsonObject wanted;

    private final RoutedShares shares;
    private final RecordFormatConverter converter;
    private final HttpMemory memory;
    private final PollSequencer pollSequencer;
    /** The partitions in which the group is known to have a start offset. */
    private final Set<PartitionId> begun = new HashSet<>();

    private boolean closed;

    /**
     * The error for the next poll, if the last one returned some records and released unreadable ones. Those could
     * otherwise reach their delivery limit unnoticed.
     */
    private Optional<RequestRejectedException> deferredError = Optional.empty();

    /** The permissions of the last caller to poll, with which records are decoded. */
    private CallerPermissions lastReader = CallerPermissions.INTERNAL;

    /** The principal that set the subscription, or empty if another broker received it. */
    private String subscriber = "";

    long lastUsedMs;
    long nextHeartbeatMs;

    ShareConsumer(
            String groupId,
            String name,
            JsonObject wanted,
            ShareMembership membership,
            RoutedShares shares,
            PayloadCodec codec,
            HttpMemory memory) {
        this.groupId = groupId;
        this.name = name;
        this.wanted = wanted;
        this.settings = ShareSettings.read(wanted);
        this.converter = new RecordFormatConverter(
                codec.restrictedTo(topic -> lastReader.canSeeTopic(topic)), settings.format());
        this.membership = membership;
        this.shares = shares;
        this.memory = memory;
        this.pollSequencer = new PollSequencer(name);
    }

    /**
     * Returns a snapshot from which another broker can restore this consumer. Acquired records are tracked by the
     * leaders.
     */
    JsonObject snapshot() {
        return new JsonObject()
                .put("type", ShareHub.TYPE)
                .put("group", groupId)
                .put("name", name)
                .put("member", membership.memberId())
                .put("settings", wanted)
                .put("topics", new JsonArray(membership.topics()));
    }

    void subscribe(List<String> topics, CallerPermissions client) {
        subscriber = client.caller().principal();
        membership.subscribe(topics);
    }

    boolean subscribed() {
        return !membership.topics().isEmpty();
    }

    boolean polling() {
        return pollSequencer.isPolling();
    }

    /** Returns records, which remain acquired by this consumer until they are acknowledged or their locks expire. */
    Future<AcquiredRecordArray> poll(String exchange, CallerPermissions reader, int maxBytes, PollDeadline clock) {
        if (!subscribed()) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_SUBSCRIBED, "Consumer '" + name + "' is not subscribed to any topics.");
        }
        reader.requireAnyToRead(membership.topics(), subscriber);
        lastReader = reader;
        Supplier<Future<AcquiredRecordArray>> read =
                () -> pollOn(reader, maxBytes, clock).map(found -> {
                    if (found.count() == 0) {
                        reader.requireAllToRead(membership.topics(), subscriber);
                    }
                    return found;
                });
        return pollSequencer.poll(exchange, clock, read, found -> {
            Map<PartitionId, List<Acknowledgement>> handedOver = found.undeliveredAcks();
            return () -> release(handedOver);
        });
    }

    /** Immediately releases the records of a response that did not reach the client. */
    void undelivered(String exchange) {
        pollSequencer.onUndelivered(exchange);
    }

    private void release(Map<PartitionId, List<Acknowledgement>> handedOver) {
        if (!handedOver.isEmpty()) {
            log.debug(
                    "Released the records that were not delivered to share consumer '{}' of group '{}'", name, groupId);
            fetch(List.of(), handedOver, ShareFetchParams.NOTHING);
        }
    }

    /** Partitions that the client may not read are left to other members. */
    private Future<AcquiredRecordArray> pollOn(CallerPermissions reader, int maxBytes, PollDeadline clock) {
        if (deferredError.isPresent()) {
            RequestRejectedException error = deferredError.get();
            deferredError = Optional.empty();
            return Future.failedFuture(error);
        }
        List<PartitionId> places = membership.assignment().stream()
                .filter(place -> reader.mayRead(membership.topic(place)))
                .toList();
        if (places.isEmpty()) {
            return clock.remainingMs() <= 0 || closed
                    ? Future.succeededFuture(
                            new AcquiredRecordArray(settings.format(), converter, 0, memory.newReservation()))
                    : clock.pause()
                            .compose(later -> membership.heartbeat())
                            .compose(told -> pollOn(reader, maxBytes, clock));
        }
        long beganMs = clock.remainingMs();
        long waitMs = shares.leaderCount(places) > 1
                ? Math.min(TURN_OF_SEVERAL_MS, clock.fetchWaitMs())
                : clock.fetchWaitMs();
        ShareFetchParams wishes = RoutedShares.fetchParams((int) waitMs, maxBytes, settings.maxRecords());
        Future<Visited> fetched = fetch(places, Map.of(), wishes);
        return fetched.compose(visited -> unpack(visited.partitions(), maxBytes))
                .compose(found -> {
                    Visited visited = fetched.result();
                    boolean over = found.count() > 0 || clock.remainingMs() <= 0 || closed;
                    Future<?> said = found.autoAcknowledgements().isEmpty()
                            ? Future.succeededFuture()
                            : fetch(List.of(), found.autoAcknowledgements(), ShareFetchParams.NOTHING);
                    return said.compose(done -> {
                        if (found.count() == 0 && found.unreadable().isPresent()) {
                            return Future.failedFuture(found.unreadable().get());
                        }
                        if (over && found.count() == 0) {
                            Problems.throwIfPresent(visited.acknowledged().values().stream()
                                    .flatMap(Optional::stream)
                                    .filter(error -> error.reason() == OperationError.Reason.THROTTLED)
                                    .findFirst());
                        }
                        if (over) {
                            deferredError = found.unreadable();
                            return Future.succeededFuture(found);
                        }
                        boolean waited = beganMs - clock.remainingMs()
                                >= waitMs / 2; // Otherwise a partition is temporarily unreadable.
                        return (waited ? Future.<Void>succeededFuture() : clock.pause())
                                .compose(later -> pollOn(reader, maxBytes, clock));
                    });
                });
    }

    /** The fetch was limited by the size of its batches, which can decompress to any size. */
    private Future<AcquiredRecordArray> unpack(List<AcquiredPartition> partitions, int maxBytes) {
        return memory.withReservation(reservation -> {
            AcquiredRecordArray found = new AcquiredRecordArray(
                    settings.format(), converter, Math.max(maxBytes, MIN_RESPONSE_LIMIT_BYTES), reservation);
            Future<Void> schemas = settings.format().hasSchema()
                    ? converter.fetch(found.missingSchemas(partitions))
                    : Future.succeededFuture();
            return schemas.map(loaded -> {
                partitions.forEach(partition -> found.add(membership.topic(partition.partitionId()), partition));
                return found;
            });
        });
    }

    private Future<Visited> fetch(
            List<PartitionId> places, Map<PartitionId, List<Acknowledgement>> said, ShareFetchParams wishes) {
        return shares.shareFetch(
                new SessionlessShareRequest(groupId, membership.memberId(), name + "@http", places, said), wishes);
    }

    /** Applies the client's acknowledgements. Fails with a message for each partition where that was not possible. */
    Future<Integer> acknowledge(CallerPermissions reader, Map<PartitionId, List<Acknowledgement>> said) {
        return fetch(List.of(), said, ShareFetchParams.NOTHING).map(visited -> {
            List<String> complaints = new ArrayList<>();
            visited.acknowledged()
                    .forEach((place, refusal) -> refusal.map(OperationError::message)
                            .ifPresent(why ->
                                    complaints.add(membership.topic(place) + "-" + place.partition() + ": " + why)));
            if (!complaints.isEmpty()) {
                boolean some = complaints.size() < said.size();
                throw new RequestRejectedException(
                        ProblemCode.ILLEGAL_STATE,
                        String.join(" ", complaints)
                                + (some ? " The acknowledgements for the other partitions were applied." : ""));
            }
            return visited.lockMs();
        });
    }

    /** Sends a heartbeat, and initializes the start offsets of newly assigned partitions. */
    Future<Void> heartbeat() {
        return membership.heartbeat().compose(told -> beginInNew());
    }

    /** Waits for the first assignment, so that the group receives all records produced from now on. */
    Future<Void> begin(PollDeadline clock) {
        return AsyncLoop.whileTrue(() -> heartbeat()
                .compose(told -> membership.awaitsAssignment() && clock.remainingMs() > 0 && !closed
                        ? clock.pause().map(true)
                        : Future.succeededFuture(false)));
    }

    /**
     * A group's start offset is set by its first fetch from a partition, so this fetches without waiting for a poll.
     */
    private Future<Void> beginInNew() {
        List<PartitionId> places = membership.assignment();
        begun.retainAll(new HashSet<>(places));
        List<Future<?>> asked = new ArrayList<>();
        for (PartitionId place : places) {
            if (begun.add(place)) {
                asked.add(shares.redeliver(groupId, place, List.of(), 0).onComplete(answer -> {
                    if (answer.failed() || answer.result() instanceof Outcome.Refused<Long>) {
                        begun.remove(place); // The next heartbeat retries.
                    }
                }));
            }
        }
        return Future.join(asked).transform(done -> Future.succeededFuture());
    }

    /**
     * Gives up the partitions of an idle client, which may be gone, until it returns. Acquired records stay locked for
     * the usual time.
     */
    Future<Void> suspend() {
        begun.clear();
        return membership.joined() ? membership.leave() : Future.succeededFuture();
    }

    Future<Void> unsubscribe() {
        shares.leave(groupId, membership.memberId(), membership.assignment());
        return membership.leave().eventually(() -> {
            membership.subscribe(List.of());
            return Future.succeededFuture();
        });
    }

    Future<Void> close() {
        closed = true;
        return unsubscribe();
    }
}
