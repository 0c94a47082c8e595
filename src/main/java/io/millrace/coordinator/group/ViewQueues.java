package io.millrace.coordinator.group;

import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewNextGroups;
import io.millrace.coordinator.group.command.ViewNextGroups.Queue;
import io.millrace.coordinator.group.common.Group;
import io.millrace.coordinator.group.migration.Groups;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which groups of a shard are monitored next; see {@link ViewNextGroups}. Soft state, owned by its coordinator. */
final class ViewQueues {

    /** How long a group stays active after its last member has left, which is when its alerts are raised. */
    static final long ACTIVE_MS = 900_000;

    private final Groups groups;
    private final GroupViews views;
    private final Map<String, Entry> active = new LinkedHashMap<>();
    private final Map<String, Entry> changed = new LinkedHashMap<>();
    private final Map<String, Entry> idle = new LinkedHashMap<>();

    /** Holds only groups that were reported before, so it is bounded even if no more requests come. */
    private final Set<String> removed = new LinkedHashSet<>();

    private boolean requested;

    private static final class Entry {

        /** The round in which the group was last returned; -1 before the first. */
        private long round = -1;

        /** Whether the caller may know the group: it was returned, or listed as loaded. */
        private boolean reported;

        private long hadMembersMs = Long.MIN_VALUE / 2;
    }

    ViewQueues(Groups groups, GroupViews views) {
        this.groups = groups;
        this.views = views;
    }

    void changed(Group group) {
        String groupId = group.groupId();
        Map<String, Entry> queue = group.hasMembers() ? active : changed;
        if (!active.containsKey(groupId) && !queue.containsKey(groupId)) {
            Entry entry = take(groupId);
            queue.put(groupId, entry == null ? new Entry() : entry);
        }
    }

    void removed(String groupId) {
        Entry entry = take(groupId);
        if (entry != null && entry.reported) {
            removed.add(groupId);
        }
    }

    private @Nullable Entry take(String groupId) {
        Entry entry = active.remove(groupId);
        entry = entry == null ? changed.remove(groupId) : entry;
        return entry == null ? idle.remove(groupId) : entry;
    }

    ViewNextGroups.Reply next(ViewNextGroups command, long nowMs) {
        Optional<Set<String>> loaded = requested ? Optional.empty() : Optional.of(markLoaded());
        requested = true;
        command.retry().forEach(groupId -> groups.byId(groupId).ifPresent(this::changed));
        Map<String, Entry> queue = queue(command.queue());
        List<GroupView> found = new ArrayList<>();
        int weight = 0;
        while (weight < command.maxWeight() && isDue(queue, command.round())) {
            Group group = groups.byId(queue.keySet().iterator().next()).orElseThrow();
            Entry entry = Objects.requireNonNull(queue.remove(group.groupId()));
            entry.round = command.round();
            entry.reported = true;
            entry.hadMembersMs = group.hasMembers() ? nowMs : entry.hadMembersMs;
            (nowMs - entry.hadMembersMs < ACTIVE_MS ? active : idle).put(group.groupId(), entry);
            GroupView view = views.view(group);
            found.add(view);
            weight += view.weight();
        }
        List<String> gone = List.copyOf(removed);
        removed.clear();
        Set<Queue> due = Arrays.stream(Queue.values())
                .filter(each -> isDue(queue(each), command.round()))
                .collect(Collectors.toSet());
        return new ViewNextGroups.Reply(found, gone, loaded, due);
    }

    private Set<String> markLoaded() {
        Stream.of(active, changed).forEach(queue -> queue.values().forEach(entry -> entry.reported = true));
        return groups.all().stream().map(Group::groupId).collect(Collectors.toSet());
    }

    private static boolean isDue(Map<String, Entry> queue, long round) {
        return !queue.isEmpty() && queue.values().iterator().next().round != round;
    }

    private Map<String, Entry> queue(Queue queue) {
        return switch (queue) {
            case ACTIVE -> active;
            case CHANGED -> changed;
            case IDLE -> idle;
        };
    }
}
