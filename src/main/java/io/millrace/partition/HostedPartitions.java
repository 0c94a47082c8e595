package io.millrace.partition;

import io.millrace.common.PartitionId;
import io.millrace.common.ReaderId;
import io.millrace.common.TopicId;
import io.millrace.partition.waiting.ChangeFeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the partitions that this broker hosts.
 *
 * <p>Thread-safe because the map is concurrent and its arrays are copy-on-write. A lookup takes no lock and allocates
 * no key. Invariant: a partition's slot holds that partition or nothing.
 */
public final class HostedPartitions {
    private final ConcurrentHashMap<TopicId, @Nullable HostedPartition[]> byTopic = new ConcurrentHashMap<>();
    private final ChangeFeed<HostedPartition> changes = new ChangeFeed<>();
    private final Set<HostedPartition> faulty = ConcurrentHashMap.newKeySet();

    private final Map<String, Long> viewBytes = new ConcurrentHashMap<>();

    private final AtomicLong version = new AtomicLong();

    private volatile FollowerReads followerReads = (partition, reader, offset) -> {};

    /** Receives the fetches that followers serve to consumers, on the fetch path. */
    @FunctionalInterface
    public interface FollowerReads {
        void onRead(PartitionId partition, ReaderId reader, long offset);
    }

    /** Sets the only receiver of the fetches that followers serve. */
    public void onFollowerRead(FollowerReads listener) {
        followerReads = listener;
    }

    FollowerReads followerReads() {
        return followerReads;
    }

    /** Returns a number that changes after a partition has been added or removed. */
    public long version() {
        return version.get();
    }

    public Optional<HostedPartition> find(TopicId topicId, int partition) {
        @Nullable HostedPartition[] slots = byTopic.get(topicId);
        if (slots == null || partition < 0 || partition >= slots.length) {
            return Optional.empty();
        }
        return Optional.ofNullable(slots[partition]);
    }

    /** All hosted partitions at this moment, in no order. */
    public List<HostedPartition> all() {
        List<HostedPartition> found = new ArrayList<>();
        for (@Nullable HostedPartition[] slots : byTopic.values()) {
            for (HostedPartition hosted : slots) {
                if (hosted != null) {
                    found.add(hosted);
                }
            }
        }
        return found;
    }

    /** Returns whether this very replica is hosted, and has not been removed or replaced. */
    public boolean contains(HostedPartition hosted) {
        return find(hosted.topicId(), hosted.topicPartition().partition()).orElse(null) == hosted;
    }

    /**
     * Reports the partitions that were added or removed, or whose traffic or size may have changed, since the last call. Only the
     * broker's metrics history may call it, because each change is reported once.
     */
    public void drainChanged(Consumer<HostedPartition> reader) {
        changes.drain(reader);
    }

    /** Returns the partitions that had a disk error, corrupt records or a conflict with the leader at their last replica tick, in no order. */
    public List<HostedPartition> faulty() {
        return faulty.stream().filter(this::contains).toList();
    }

    void setFaulty(HostedPartition hosted, boolean isFaulty) {
        if (isFaulty) {
            faulty.add(hosted);
        } else {
            faulty.remove(hosted);
        }
    }

    /** Hosted partitions of one topic. */
    public List<HostedPartition> ofTopic(TopicId topicId) {
        @Nullable HostedPartition[] slots = byTopic.get(topicId);
        List<HostedPartition> found = new ArrayList<>();
        if (slots != null) {
            for (HostedPartition hosted : slots) {
                if (hosted != null) {
                    found.add(hosted);
                }
            }
        }
        return found;
    }

    /** Publishes several partitions of one topic together, so that the array is copied only once. */
    public void add(TopicId topicId, List<HostedPartition> added) {
        int length = added.stream()
                        .mapToInt(hosted -> hosted.topicPartition().partition())
                        .max()
                        .orElse(-1)
                + 1;
        added.forEach(hosted -> hosted.register(this, changes.entryFor(hosted)));
        byTopic.compute(topicId, (id, slots) -> {
            @Nullable
            HostedPartition[] copy =
                    slots == null ? new HostedPartition[length] : Arrays.copyOf(slots, Math.max(slots.length, length));
            for (HostedPartition hosted : added) {
                copy[hosted.topicPartition().partition()] = hosted;
            }
            return copy;
        });
        added.forEach(HostedPartition::markChanged);
        version.incrementAndGet();
    }

    /** Removes one partition of a topic. */
    public void remove(TopicId topicId, int partition) {
        byTopic.computeIfPresent(topicId, (id, slots) -> {
            @Nullable HostedPartition[] copy = slots.clone();
            if (partition < copy.length) {
                copy[partition] = null;
            }
            return copy;
        });
        version.incrementAndGet();
    }

    public void remove(TopicId topicId) {
        byTopic.remove(topicId);
        version.incrementAndGet();
    }

    /** Counts bytes of these partitions that were sent through a view. */
    public void onViewFetched(String view, long bytes) {
        viewBytes.merge(view, bytes, Long::sum);
    }

    /** Reports the bytes that each view has sent since the last call. */
    public void drainViewBytes(ObjLongConsumer<String> sent) {
        for (String view : Set.copyOf(viewBytes.keySet())) {
            sent.accept(view, Objects.requireNonNullElse(viewBytes.remove(view), 0L));
        }
    }
}
