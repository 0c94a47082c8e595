package io.millrace.model.read;

import io.millrace.testkit.EventStream;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;

/** Server-Sent Events that are polled without blocking, because a stream that skips records stays open. Thread-safe. */
final class Events implements Flow.Subscriber<String>, AutoCloseable {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Queue<EventStream.Event> events = new ConcurrentLinkedQueue<>();
    private final Map<String, String> fields = new ConcurrentHashMap<>();
    private final Future<?> response;

    Events(URI uri, String lastId) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri);
        if (!lastId.isEmpty()) {
            request.header("Last-Event-ID", lastId);
        }
        response = CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.fromLineSubscriber(this));
    }

    Optional<EventStream.Event> poll() {
        return Optional.ofNullable(events.poll());
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(String line) {
        int colon = line.indexOf(':');
        if (colon > 0) {
            fields.put(line.substring(0, colon), line.substring(colon + 1).strip());
        } else if (line.isEmpty() && fields.containsKey("data")) {
            events.add(new EventStream.Event(
                    fields.getOrDefault("event", "message"),
                    fields.getOrDefault("id", ""),
                    new JsonObject(fields.remove("data"))));
            fields.remove("event");
        }
    }

    @Override
    public void onError(Throwable failure) {
        events.add(new EventStream.Event("error", "", JsonObject.of("message", failure.toString())));
    }

    @Override
    public void onComplete() {
        onError(new EOFException("the response ended with " + fields));
    }

    @Override
    public void close() {
        response.cancel(true);
    }
}
