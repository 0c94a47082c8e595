package io.millrace.coordinator.group.migration;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.millrace.coordinator.group.classic.ClassicGroup;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.common.GroupLookup;
import io.millrace.coordinator.group.consumer.ConsumerGroup;
import io.millrace.coordinator.group.event.ConsumerGroupEvent;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.event.StreamsGroupEvent;
import io.millrace.coordinator.group.offset.CommittedOffsets;
import io.millrace.coordinator.group.share.ShareGroup;
import io.millrace.coordinator.group.streams.StreamsGroup;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * All groups of one shard and their offsets. This is the durable state, changed only through {@link #apply}. Owned by
 * the worker of its shard.
 *
 * <p>A group is created by its first join or offset commit.
 */
public final class Groups implements GroupLookup {
    private final Map<String, Group> byId = new LinkedHashMap<>();
    private final CommittedOffsets offsets = new CommittedOffsets();
    private final Set<String> changed = new LinkedHashSet<>();

    public void apply(GroupEvent event) {
        switch (event) {
            case GroupEvent.OffsetCommitted committed ->
                offsets.put(ensureGroupForOffsets(committed.groupId()), committed.partition(), committed.committed());
            case GroupEvent.TransactionalOffsetCommitted pending ->
                offsets.putPending(
                        pending.producerId(),
                        pending.producerEpoch(),
                        ensureGroupForOffsets(pending.groupId()),
                        pending.partition(),
                        pending.committed());
            case GroupEvent.TransactionEnded ended ->
                offsets.endTransaction(ended.producerId(), ended.coordinatorEpoch(), ended.commit())
                        .forEach(ended.commit() ? this::ensureGroupForOffsets : this::touch);
            case GroupEvent.OffsetForgotten forgotten -> {
                touch(forgotten.groupId());
                offsets.remove(forgotten.groupId(), forgotten.partition());
            }
            case GroupEvent.ClassicGroupStored stored ->
                getOrCreateClassic(stored.groupId()).restore(stored.snapshot());
            case GroupEvent.ClassicGroupForgotten forgotten -> remove(forgotten.groupId());
            case ConsumerGroupEvent.GroupForgotten forgotten -> remove(forgotten.groupId());
            case ConsumerGroupEvent consumer ->
                getOrCreateConsumer(consumer.groupId()).apply(consumer);
            case ShareGroupEvent.GroupForgotten forgotten -> remove(forgotten.groupId());
            case ShareGroupEvent share -> shareToJoin(share.groupId()).apply(share);
            case StreamsGroupEvent.GroupForgotten forgotten -> remove(forgotten.groupId());
            case StreamsGroupEvent streams -> streamsToJoin(streams.groupId()).apply(streams);
        }
    }

    /** Creates the group if necessary, and returns its own instance of the ID so that the string is held once. */
    @CanIgnoreReturnValue
    private String ensureGroupForOffsets(String groupId) {
        touch(groupId);
        return byId.computeIfAbsent(groupId, ClassicGroup::new).groupId();
    }

    private void remove(String groupId) {
        touch(groupId);
        byId.remove(groupId);
    }

    /** Records that a group may have been created, changed or removed. Events do this themselves; a change of soft state does not. */
    public void touch(String groupId) {
        changed.add(groupId);
    }

    /** Reports the IDs of the groups that were touched since the last call. */
    public void drainChanged(Consumer<String> listener) {
        for (Iterator<String> ids = changed.iterator(); ids.hasNext(); ids.remove()) {
            listener.accept(ids.next());
        }
    }

    private ClassicGroup getOrCreateClassic(String groupId) {
        touch(groupId);
        if (byId.get(groupId) instanceof ClassicGroup group) {
            return group;
        }
        ClassicGroup group = new ClassicGroup(groupId);
        byId.put(groupId, group);
        return group;
    }

    /** A classic group with the same ID only had offsets. They are stored separately, so it can be replaced. */
    private ConsumerGroup getOrCreateConsumer(String groupId) {
        touch(groupId);
        if (byId.get(groupId) instanceof ConsumerGroup group) {
            return group;
        }
        ConsumerGroup group = new ConsumerGroup(groupId);
        byId.put(groupId, group);
        return group;
    }

    @Override
    public Optional<Group> byId(String groupId) {
        return Optional.ofNullable(byId.get(groupId));
    }

    /** Returns the group if it exists and is a classic group. */
    public Optional<ClassicGroup> classic(String groupId) {
        return byId.get(groupId) instanceof ClassicGroup group ? Optional.of(group) : Optional.empty();
    }

    /** Returns the group if it exists and is a consumer group. */
    public Optional<ConsumerGroup> consumer(String groupId) {
        return byId.get(groupId) instanceof ConsumerGroup group ? Optional.of(group) : Optional.empty();
    }

    /** Returns the group if it exists and is a streams group. */
    public Optional<StreamsGroup> streams(String groupId) {
        return byId.get(groupId) instanceof StreamsGroup group ? Optional.of(group) : Optional.empty();
    }

    /** Discards a group whose first member was rejected. Any offsets remain, as those of an empty group. */
    public void dropUnused(StreamsGroup group) {
        if (group.isUnwritten()) {
            byId.remove(group.groupId(), group);
            if (!offsets.partitionsOf(group.groupId()).isEmpty()) {
                byId.put(group.groupId(), new ClassicGroup(group.groupId()));
            }
        }
    }

    /** Returns the group to join, creating it without durable state if necessary. */
    public StreamsGroup streamsToJoin(String groupId) {
        touch(groupId);
        return streams(groupId).orElseGet(() -> {
            StreamsGroup group = new StreamsGroup(groupId);
            byId.put(groupId, group);
            return group;
        });
    }

    /** Returns the group if it exists and is a share group. */
    public Optional<ShareGroup> share(String groupId) {
        return byId.get(groupId) instanceof ShareGroup group ? Optional.of(group) : Optional.empty();
    }

    /** Returns the group to join, creating it without durable state if necessary. */
    public ShareGroup shareToJoin(String groupId) {
        touch(groupId);
        return share(groupId).orElseGet(() -> {
            ShareGroup group = new ShareGroup(groupId);
            byId.put(groupId, group);
            return group;
        });
    }

    /** Returns the group to join, creating it without durable state if necessary. */
    public ConsumerGroup consumerToJoin(String groupId) {
        return getOrCreateConsumer(groupId);
    }

    /** Returns the group to join, creating it without durable state if necessary. */
    ClassicGroup classicToJoin(String groupId) {
        return getOrCreateClassic(groupId);
    }

    @Override
    public Collection<Group> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    public CommittedOffsets offsets() {
        return offsets;
    }
}
