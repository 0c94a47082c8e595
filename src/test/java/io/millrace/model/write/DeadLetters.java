package io.millrace.model.write;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;

import io.millrace.model.cluster.Http;
import io.millrace.model.cluster.Life;
import io.millrace.model.read.ShareGroup;
import io.millrace.model.state.Message;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A DLQ, a share group that rejects records into it, and the records that are unresolved. Owned by the thread of its sequence.
 *
 * @param written the unresolved records that the DLQ has listed
 */
record DeadLetters(String topic, ShareGroup group, Set<Message> unresolved, Set<Message> written) {
    static DeadLetters of(Life life) throws Exception {
        return life.state("dlq", () -> {
            String topic = life.create(new NewTopic("dlq." + life.topic(), 1, (short)
                            life.brokers().ids().size())
                    .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
            return new DeadLetters(
                    topic,
                    new ShareGroup(
                            life, "rejecting", READ_COMMITTED, Map.of("errors.deadletterqueue.topic.name", topic)),
                    new HashSet<>(),
                    new HashSet<>());
        });
    }

    String path() {
        return "/admin/dead-letters/" + topic;
    }

    void resolve(Message original) {
        unresolved.remove(original);
        written.remove(original);
    }

    /** Retention can delete a rejected record before it is copied to the DLQ. The broker then only logs its offset. */
    private boolean expiredUnwritten(Life life, Message message) {
        return !written.contains(message) && message.offset() < life.offsets().start(message.partition());
    }

    /** Checks the unresolved records, and returns them by their offset in the DLQ. */
    NavigableMap<Long, Message> list(Life life, Http http) {
        return life.get("the DLQ lists the unresolved records", () -> {
            NavigableMap<Long, Message> listed = new TreeMap<>();
            for (JsonObject record : Http.objects(http.get(path() + "/records").getJsonArray("records"))) {
                JsonObject source = record.getJsonObject("source");
                if (record.getString("state").equals("open")) {
                    listed.put(
                            record.getLong("offset"),
                            life.model()
                                    .partition(source.getInteger("partition"))
                                    .at(source.getLong("offset"))
                                    .orElseThrow()
                                    .message());
                }
            }
            written.addAll(listed.values());
            written.retainAll(unresolved);
            Life.expect(
                    unresolved.containsAll(listed.values())
                            && unresolved.stream()
                                    .allMatch(message ->
                                            listed.containsValue(message) || expiredUnwritten(life, message)),
                    listed + " instead of " + unresolved);
            int count = http.get(path()).getInteger("open");
            Life.expect(count == listed.size(), count + " are counted for " + listed);
            return listed;
        });
    }
}
