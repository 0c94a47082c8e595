package io.millrace.cli.group;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.text.StreamsInternalTopics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;

/**
 * The internal topics of a Kafka Streams application. Confined to its command.
 *
 * @param foreign topics whose names match but that may belong to another application; they are never deleted
 * @param ambiguous those of the topics that were identified only by a name that also fits another application ID
 */
record StreamsState(
        String application, List<String> topics, List<String> foreign, List<String> ambiguous, Admin admin) {
    /**
     * The topology of a streams group names its topics. A classic group has none, so its topics are found by name. Such a topic
     * belongs to another group if that group's topology names it, or if that group's id is the longer match.
     */
    static StreamsState of(String groupId, List<String> kept, Admin admin)
            throws InterruptedException, ExecutionException {
        List<String> named = topicsMatchingName(groupId, admin);
        List<String> own = new ArrayList<>(named);
        for (String topic : kept) {
            if (!named.contains(topic)) {
                throw CommandFailure.usage(
                        "--keep-topic " + topic + " does not match the internal topic names of " + groupId + ".");
            }
        }
        own.removeAll(kept);
        List<String> ambiguous = List.of();
        if (!named.isEmpty()) {
            Optional<Set<String>> topology = new StreamsGroupAdmin(admin).internalTopics(groupId);
            if (topology.isPresent()) {
                own.retainAll(topology.get());
            } else {
                Set<String> shared = new HashSet<>();
                for (GroupListing listing : admin.listGroups().all().get()) {
                    String other = listing.groupId();
                    List<String> matching = StreamsInternalTopics.of(other, named);
                    if (other.length() > groupId.length()) {
                        own.removeAll(matching);
                    } else if (!other.equals(groupId) && !matching.isEmpty()) {
                        new StreamsGroupAdmin(admin)
                                .internalTopics(other)
                                .ifPresentOrElse(own::removeAll, () -> shared.addAll(matching));
                    }
                }
                ambiguous = own.stream()
                        .filter(topic -> shared.contains(topic) || matchesLongerId(groupId, topic))
                        .toList();
            }
        }
        return new StreamsState(
                groupId,
                own,
                named.stream().filter(topic -> !own.contains(topic)).toList(),
                ambiguous,
                admin);
    }

    /** Returns the topics whose names match the application, regardless of their owner. */
    static List<String> topicsMatchingName(String groupId, Admin admin)
            throws InterruptedException, ExecutionException {
        return StreamsInternalTopics.of(groupId, admin.listTopics().names().get());
    }

    /**
     * Fails if a topic may belong to an application whose group has expired or is hidden. Leaving the topic out instead could
     * keep a part of the state.
     *
     * @param consumed the topics in which the group has committed offsets
     */
    void requireOwnership(List<String> consumed) {
        List<String> unproven =
                ambiguous.stream().filter(topic -> !consumed.contains(topic)).toList();
        if (!unproven.isEmpty()) {
            throw CommandFailure.failed("Nothing was changed, because these topics may belong to " + application
                    + " or to an application with a similar ID: " + String.join(", ", unproven) + ". Delete those of "
                    + application + " with 'millrace topic delete', and exclude the others with --keep-topic.");
        }
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    List<String> plan() {
        List<String> plan = new ArrayList<>(
                topics.isEmpty()
                        ? List.of(application + " has no internal topics to delete.")
                        : List.of(
                                "These internal topics will be permanently deleted: " + String.join(", ", topics) + ".",
                                localState()));
        if (!foreign.isEmpty()) {
            plan.add("Not deleted, because they may belong to another application: " + DisplayFormat.names(foreign)
                    + ".");
        }
        return plan;
    }

    private static boolean matchesLongerId(String application, String topic) {
        String longer = topic.substring(0, topic.indexOf('-', application.length() + 1));
        return !longer.matches(".*-(COGROUP)?K(STREAM|TABLE)") && StreamsInternalTopics.belongsTo(longer, topic);
    }

    /** Deletes the topics and returns the remaining manual steps. */
    List<String> delete() throws InterruptedException, ExecutionException {
        admin.deleteTopics(topics).all().get();
        return topics.isEmpty()
                ? List.of()
                : List.of("Deleted " + DisplayFormat.count(topics.size(), "internal topic") + ".", localState());
    }

    private static String localState() {
        return "Delete the local state of each instance before you restart it: call KafkaStreams.cleanUp(),"
                + " or delete its state.dir.";
    }
}
