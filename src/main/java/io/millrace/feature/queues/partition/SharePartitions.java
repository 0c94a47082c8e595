package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The share-partitions of one group that this broker leads, each tied to one leader epoch. Owned by the group's {@link
 * HostedShareGroup}.
 */
final class SharePartitions {
    private static final Logger log = LoggerFactory.getLogger(SharePartitions.class);
    private static final long RETRY_LOAD_MS = 500;
    private static final long LOAD_TIMEOUT_MS = 5_000;
    private static final long LOAD_POLL_MS = 20;

    private final HostedShareGroup host;
    private final ShareServices services;
    private final Map<PartitionId, Slot> slots = new HashMap<>();

    /** A partition that is being loaded, or is served. */
    private static final class Slot {
        private final int leaderEpoch;
        private @Nullable HostedSharePartition share;

        private boolean failed;

        private Slot(int leaderEpoch) {
            this.leaderEpoch = leaderEpoch;
        }
    }

    SharePartitions(HostedShareGroup host) {
        this.host = host;
        this.services = host.services();
    }

    /** The number of partitions that are served or being loaded. */
    int count() {
        return slots.size();
    }

    boolean contains(PartitionId place) {
        return slots.containsKey(place);
    }

    Optional<HostedSharePartition> served(PartitionId place) {
        return Optional.ofNullable(slots.get(place)).map(slot -> slot.share);
    }

    /** Returns the partitions whose state is loaded. */
    List<HostedSharePartition> served() {
        List<HostedSharePartition> served = new ArrayList<>(slots.size());
        for (Slot slot : slots.values()) {
            if (slot.share != null) {
                served.add(slot.share);
            }
        }
        return served;
    }

    /**
     * Returns the partition if this broker leads it and has loaded its state. The result is empty during the load,
     * after which waiting fetches are retried.
     */
    Outcome<Optional<HostedSharePartition>> find(PartitionId place) {
        Optional<TopicRegistration> topic = services.cluster().image().topic(place.topicId());
        if (topic.isEmpty()) {
            drop(place, new OperationError(Reason.UNKNOWN_TOPIC_ID, "The topic was deleted."));
            return new Outcome.Refused<>(ShareErrors.unknownTopic(place));
        }
        if (place.partition() < 0
                || place.partition() >= topic.get().partitions().size()) {
            return Outcome.refused(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic " + topic.get().name() + " has no partition " + place.partition() + ".");
        }
        PartitionRegistration registration = topic.get().partitions().get(place.partition());
        if (registration.leader() != services.nodeId()) {
            drop(
                    place,
                    new OperationError(
                            Reason.NOT_LEADER,
                            "This broker is not the leader of " + topic.get().name() + "-" + place.partition() + "."));
            return Outcome.refused(
                    Reason.NOT_LEADER,
                    "This broker is not the leader of " + topic.get().name() + "-" + place.partition() + ".");
        }
        Slot slot = slots.get(place);
        if (slot == null || slot.leaderEpoch != registration.leaderEpoch()) {
            drop(
                    place,
                    new OperationError(
                            Reason.NOT_LEADER, "The leader epoch of the partition has changed. Retry the request."));
            slot = load(place, topic.get().name(), registration);
        }
        return Outcome.done(Optional.ofNullable(slot.share));
    }

    /** Like {@link #find}, but waits for the load. Returns an error on timeout. */
    Future<Outcome<HostedSharePartition>> loaded(PartitionId place) {
        return loaded(place, services.clock().monotonicMs() + LOAD_TIMEOUT_MS, false);
    }

    private Future<Outcome<HostedSharePartition>> loaded(PartitionId place, long deadlineMs, boolean failedBefore) {
        Outcome<Optional<HostedSharePartition>> found = find(place);
        if (found instanceof Outcome.Refused<Optional<HostedSharePartition>> refused) {
            return Future.succeededFuture(new Outcome.Refused<>(refused.error()));
        }
        Optional<HostedSharePartition> share = found.orElseThrow();
        if (share.isPresent()) {
            return Future.succeededFuture(Outcome.done(share.get()));
        }
        boolean failed = failedBefore || Objects.requireNonNull(slots.get(place)).failed;
        if (services.clock().monotonicMs() > deadlineMs) {
            if (!failed) {
                return Future.succeededFuture(new Outcome.Refused<>(loading(place)));
            }
            return Future.succeededFuture(Outcome.refused(
                    Reason.GROUP_ID_NOT_FOUND,
                    "Share group " + host.groupId() + " has no state for partition " + place.partition()
                            + " of the topic. The state is not initialized or was deleted."));
        }
        return services.vertx()
                .timer(LOAD_POLL_MS, TimeUnit.MILLISECONDS)
                .compose(later -> loaded(place, deadlineMs, failed));
    }

    OperationError loading(PartitionId place) {
        return new OperationError(
                Reason.COORDINATOR_LOAD_IN_PROGRESS,
                "The leader has not loaded the state of share group " + host.groupId() + " for partition "
                        + place.partition() + " yet. Retry shortly.");
    }

    private Slot load(PartitionId place, String topic, PartitionRegistration registration) {
        Slot slot = new Slot(registration.leaderEpoch());
        slots.put(place, slot);
        new SharePartitionLoader(host, place, topic, registration, lost -> {
                    log.warn(
                            "Reloading the state of {}-{} for share group {}: {}",
                            topic,
                            place.partition(),
                            host.groupId(),
                            lost.message());
                    slots.remove(place, slot);
                    if (slot.share != null) {
                        slot.share.abandon(lost);
                    }
                })
                .load()
                .onSuccess(loaded -> {
                    if (loaded instanceof Outcome.Done<HostedSharePartition> done) {
                        slot.share = done.value();
                        if (slots.get(place) == slot) {
                            host.recheck(done.value());
                        } else {
                            done.value().abandon(loading(place)); // It was dropped during the load.
                        }
                    } else {
                        OperationError operationError = loaded.error();
                        log.warn(
                                "Failed to load {}-{} for share group {}: {}",
                                topic,
                                place.partition(),
                                host.groupId(),
                                operationError.message());
                        retryLater(place, slot);
                    }
                    host.wake();
                })
                .onFailure(broken -> {
                    log.error(
                            "Failed to load {}-{} for share group {}",
                            topic,
                            place.partition(),
                            host.groupId(),
                            broken);
                    retryLater(place, slot);
                });
        return slot;
    }

    /** Schedules another load. Until then the partition delivers no records. */
    private void retryLater(PartitionId place, Slot slot) {
        slot.failed = true;
        services.vertx().setTimer(RETRY_LOAD_MS, due -> {
            slots.remove(place, slot);
            host.wake();
        });
    }

    private void drop(PartitionId place, OperationError why) {
        Slot slot = slots.remove(place);
        if (slot != null && slot.share != null) {
            slot.share.abandon(why);
        }
    }

    void stop(OperationError why) {
        List.copyOf(slots.keySet()).forEach(place -> drop(place, why));
    }
}
