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

/** A DLQ, a share group that rejects records into it, and the records that are unresolved. Owned by the thread of its sequence. */
record DeadLetters(String topic, ShareGroup group, Set<Message> unresolved) {
    static DeadLetters of(Life life) throws Exception {
        return life.state("dlq", () -> {
            String topic = life.create(new NewTopic("dlq." + life.topic(), 1, (short)
                            life.brokers().ids().size())
                    .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
            return new DeadLetters(
                    topic,
                    new ShareGroup(
                            life, "rejecting", READ_COMMITTED, Map.of("errors.deadletterqueue.topic.name", topic)),
                    new HashSet<>());
        });
    }

    String path() {
        return "/admin/dead-letters/" + topic;
    }

    /** Checks the unresolved records, and returns them by their offset in the DLQ. */
    NavigableMap<Long, Message> list(Life life, Http http) {
        return life.get("the DLQ lists the unresolved records", () -> {
            NavigableMap<Long, Message> listed = new TreeMap<>();
            int open = 0;
            for (JsonObject record : Http.objects(
                    http.get(path() + "/records?state=open&limit=500").getJsonArray("records"))) {
                JsonObject source = record.getJsonObject("source");
                boolean isOpen = record.getString("state").equals("open");
                open += isOpen ? 1 : 0;
                // The DLQ also lists the records that were removed before the group could reject them.
                if (isOpen && record.getString("reason").equals("rejected")) {
                    listed.put(
                            record.getLong("offset"),
                            life.model()
                                    .partition(source.getInteger("partition"))
                                    .at(source.getLong("offset"))
                                    .orElseThrow()
                                    .message());
                }
            }
            Life.expect(Set.copyOf(listed.values()).equals(unresolved), listed + " instead of " + unresolved);
            int count = http.get(path()).getInteger("open");
            Life.expect(count == open, count + " are counted for " + listed);
            return listed;
        });
    }
}
