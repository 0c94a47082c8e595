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
 * @param byName whether the topics were identified only by their names
 */
record StreamsState(String application, List<String> topics, List<String> foreign, boolean byName, Admin admin) {
    /** The topology of a streams group names its topics. A classic group has none, so its topics are found by name. */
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
        boolean byName = false;
        if (!named.isEmpty()) {
            Optional<Set<String>> topology = new StreamsGroupAdmin(admin).internalTopics(groupId);
            if (topology.isPresent()) {
                own.retainAll(topology.get());
            } else {
                own.removeAll(ofOtherGroups(groupId, named, admin));
                byName = true;
            }
        }
        return new StreamsState(
                groupId,
                own,
                named.stream().filter(topic -> !own.contains(topic)).toList(),
                byName,
                admin);
    }

    /** Returns the topics whose names match the application, regardless of their owner. */
    static List<String> topicsMatchingName(String groupId, Admin admin)
            throws InterruptedException, ExecutionException {
        return StreamsInternalTopics.of(groupId, admin.listTopics().names().get());
    }

    /** A topic belongs to another group if that group's topology names it, or if that group's id is the longer match. */
    private static Set<String> ofOtherGroups(String groupId, List<String> named, Admin admin)
            throws InterruptedException, ExecutionException {
        Set<String> claimed = new HashSet<>();
        for (GroupListing listing : admin.listGroups().all().get()) {
            String other = listing.groupId();
            List<String> shared = StreamsInternalTopics.of(other, named);
            if (other.length() > groupId.length()) {
                claimed.addAll(shared);
            } else if (!other.equals(groupId) && !shared.isEmpty()) {
                new StreamsGroupAdmin(admin).internalTopics(other).ifPresent(claimed::addAll);
            }
        }
        return claimed;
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
        List<String> ambiguous = topics.stream()
                .filter(topic -> byName && matchesLongerId(topic))
                .toList();
        if (!ambiguous.isEmpty()) {
            plan.add("Warning: these topics could also belong to an application with a longer ID whose group has"
                    + " expired or is not visible to you: " + String.join(", ", ambiguous)
                    + ". Exclude its topics with --keep-topic.");
        }
        if (!foreign.isEmpty()) {
            plan.add("Not deleted, because they may belong to another application: " + DisplayFormat.names(foreign)
                    + ".");
        }
        return plan;
    }

    private boolean matchesLongerId(String topic) {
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
