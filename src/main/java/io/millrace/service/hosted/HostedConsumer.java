package io.millrace.service.hosted;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.service.Permissions;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the consumers of all types share: their identity, their caller's authorization, and the order of their polls. Owned by the hub's context. */
public abstract class HostedConsumer {
    /** What defines a consumer. The config is as the client sent it, so that every version can restore the consumer */
    public record Identity(String groupId, String name, String memberId, JsonObject config, Permissions creator) {}

    /** The name of the records' format, and the default timeout of a poll. */
    public record PollSettings(String format, int timeoutMs) {}

    /** The topics and the assigned partitions that a caller may see. */
    public record Subscription(SortedSet<String> topics, SortedMap<String, List<Integer>> partitions) {}

    protected final Identity identity;
    protected final PollSequencer polls;
    private final PollSettings pollSettings;

    /** The last caller. Positions are neither initialized nor advanced in topics that it may not read. */
    protected Permissions caller;

    /** Whether the consumer belongs to a stream, whose broker sends regular keep-alives. */
    protected boolean ownedByStream;

    protected long lastUsedMs;
    protected boolean closed;

    /** The principal that set the subscription, or empty if another broker received it. */
    String subscriber = "";

    protected HostedConsumer(Identity identity, PollSettings pollSettings) {
        this.identity = identity;
        this.pollSettings = pollSettings;
        this.polls = new PollSequencer(identity.name());
        this.caller = identity.creator();
    }

    public final String name() {
        return identity.name();
    }

    public final PollSettings pollSettings() {
        return pollSettings;
    }

    /** Returns the topics of the subscription, without the matches of a pattern. */
    protected abstract List<String> topics();

    protected abstract List<TopicPartition> assignment();

    protected abstract Future<Void> subscribe(List<String> topics, Optional<String> pattern);

    /** Records that the client has processed the last response, because it ends its subscription itself. */
    protected void confirmResponse() {}

    /** Leaves the group, and drops the subscription or the manual assignment. */
    protected abstract Future<Void> unsubscribe();

    /** Sends a heartbeat if one is due. Called periodically, with a monotonic time. */
    protected abstract Future<Void> maintain(long nowMs);

    /** Adds the state of this type to a snapshot. */
    protected abstract void save(JsonObject snapshot);

    /** Continues from a snapshot of another broker, as the same member. */
    protected abstract void restore(List<String> topics, JsonObject snapshot);

    /** Returns whether the snapshot has changed without a request. */
    protected boolean isSnapshotStale() {
        return false;
    }

    /**
     * Returns records, waiting for the first one until the deadline.
     *
     * @param requestId identifies the poll to {@link #onUndelivered}
     */
    public abstract Future<? extends PolledRecords> poll(String requestId, int maxBytes, Deadline deadline);

    /** Rolls back a poll whose response did not reach the client, so that its records are delivered again. */
    public final void onUndelivered(String requestId) {
        polls.onUndelivered(requestId);
    }

    /** Filtered, because another principal may have set the subscription. */
    public final Subscription subscription() {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        assignment()
                .forEach(each -> partitions
                        .computeIfAbsent(each.topic(), topic -> new ArrayList<>())
                        .add(each.partition()));
        partitions.values().forEach(Collections::sort);
        SortedSet<String> topics = new TreeSet<>(topics());
        topics.addAll(partitions.keySet());
        topics.removeIf(topic -> !canSee(topic));
        partitions.keySet().retainAll(topics);
        return new Subscription(topics, partitions);
    }

    /** Returns whether a topic, and therefore its schemas, is visible to the last caller. */
    public final boolean canSee(String topic) {
        return caller.canSeeTopic(topic);
    }

    final JsonObject snapshot() {
        JsonObject snapshot = new JsonObject()
                .put("group", identity.groupId())
                .put("name", name())
                .put("member", identity.memberId())
                .put("settings", identity.config())
                .put("topics", new JsonArray(topics()));
        save(snapshot);
        return snapshot;
    }

    protected final void requireRead(String topic) {
        requireRead(caller, topic);
    }

    private static void requireRead(Permissions reader, String topic) {
        reader.denial(Operation.READ, ResourceKind.TOPIC, topic).ifPresent(error -> {
            throw new ConsumerException(error);
        });
    }

    /**
     * Runs a poll of the topics that the client has named. The caller must be allowed to read one of them, and learns of the others
     * when there are no records.
     */
    protected final <R extends PolledRecords> Future<R> pollAuthorized(
            Collection<String> topics,
            String requestId,
            Deadline deadline,
            Supplier<Future<R>> read,
            Function<R, Runnable> undo) {
        Permissions reader = caller;
        if (topics.stream().noneMatch(reader::mayRead)) {
            requireAll(reader, topics);
        }
        List<String> readable = Stream.concat(topics.stream(), topics().stream())
                .filter(reader::mayRead)
                .toList();
        return polls.poll(
                requestId,
                deadline,
                () -> read.get().map(found -> {
                    // While a poll waits, a permission can end, also because a DLQ gains a source.
                    if (!readable.stream().allMatch(reader::mayRead)) {
                        undo.apply(found).run();
                        requireAll(reader, readable);
                    }
                    if (found.count() == 0) {
                        requireAll(reader, topics);
                    }
                    return found;
                }),
                undo);
    }

    /** The names of hidden topics are revealed only to the principal who named them. */
    private void requireAll(Permissions reader, Collection<String> topics) {
        String principal = reader.caller().principal();
        for (String topic : topics) {
            if (!reader.mayRead(topic) && !reader.canSeeTopic(topic) && !principal.equals(subscriber)) {
                throw new ConsumerException(
                        Reason.TOPIC_NOT_ALLOWED,
                        principal
                                + " is not authorized to READ a topic to which another user subscribed this consumer.");
            }
            requireRead(reader, topic);
        }
    }
}
