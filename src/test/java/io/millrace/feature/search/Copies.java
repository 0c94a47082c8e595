package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.EventStream;
import io.millrace.testkit.EventStream.Event;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Copies and exports records over HTTP. */
record Copies(HttpProbe http) {
    EventStream start(String topic, String query, String lastId) {
        return new EventStream("POST", http.uri() + "/topics/" + topic + "/send?" + query, lastId);
    }

    /** Returns the last event of a copy. */
    Event run(String topic, String query, String lastId) {
        try (EventStream stream = start(topic, query, lastId)) {
            List<Event> events = stream.toEnd();
            return events.get(events.size() - 1);
        }
    }

    /** Cuts a copy once it reports more records than at its start, and returns the IDs of its first and last events. */
    List<String> cut(String topic, String query, String lastId) {
        try (EventStream stream = start(topic, query, lastId)) {
            Event first = stream.next();
            Event last = first;
            while (!last.name().equals("done") && sent(last) == sent(first)) {
                last = stream.next();
            }
            return List.of(first.id(), last.id());
        }
    }

    static long sent(Event event) {
        return event.fields().getLong("sent");
    }

    List<JsonObject> export(String topic, String query) {
        HttpProbe.Answer answer = http.get("/topics/" + topic + "/search?export=true&" + query);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.body()
                .lines()
                .filter(line -> !line.isEmpty())
                .map(JsonObject::new)
                .toList();
    }
}
